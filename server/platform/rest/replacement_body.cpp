#include "server/platform/rest/replacement_body.h"

namespace sb::handlers {

codec::ObjectReader partReader(const codec::JsonDocument &body)
{
    return codec::ObjectReader(body.root(), codec::Strictness::Lenient);
}

} // namespace sb::handlers

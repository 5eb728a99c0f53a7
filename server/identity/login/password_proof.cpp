#include "server/identity/login/password_proof.h"

#include "server/platform/http/refusal.h"
#include "shared/codec/json_reader.h"

#include <utility>

namespace sb::handlers {

PasswordProof passwordProofFrom(const http::Request &request, CodeIs code)
{
    const auto body = http::orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    auto password = reader.secret(u"password");
    auto typed = reader.secret(u"code");
    reader.require(u"password");
    if (code == CodeIs::Required)
        reader.require(u"code");
    http::orRefuse(reader.finish());
    PasswordProof proof{.password = std::move(*password)};
    if (typed)
        proof.code = std::move(*typed);
    return proof;
}

} // namespace sb::handlers

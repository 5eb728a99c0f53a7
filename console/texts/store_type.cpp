#include "console/texts/store_type.h"

#include "shared/api/provider_types.h"

namespace sb::console {

QString storeTypeName(QStringView type)
{
    const api::ProviderType *known = api::findProviderType(type);
    return (known ? known->label : type).toString();
}

} // namespace sb::console

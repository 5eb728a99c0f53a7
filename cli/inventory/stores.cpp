#include "cli/inventory/stores.h"

#include "cli/core/named_objects.h"
#include "cli/core/parsed_object.h"
#include "cli/core/value_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

std::vector<api::Store> fetchStores(Session &session, const client::Query &filters)
{
    std::vector<api::Store> stores;
    for (const QJsonValue &store :
         fetchAll(session, contract::pathOf(contract::routes::stores), filters))
        stores.push_back(parsed<api::Store>(store.toObject()));
    return stores;
}

QString storeTitle(const QString &providerType, const QString &name)
{
    return providerType + u' ' + (name.isEmpty() ? u"(no name)"_s : core::quoted(name));
}

QString mountAdvice(const api::Store &store)
{
    if (store.reportedMount.isEmpty())
        return store.mountNote;
    // Agents choose store and mount names, so neither can be trusted in a command that people will
    // copy and run.
    return store.mountNote + u" To confirm it: sbctl store confirm-mount %1 --mount MOUNT"_s.arg(
                                 shortenedId(core::toText(store.id)));
}

} // namespace sb::cli

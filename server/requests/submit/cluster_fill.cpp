#include "server/requests/submit/cluster_fill.h"

#include "shared/core/wording.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

QStringList storesMeant(const StoreCandidates &stores)
{
    if (!stores.holding.isEmpty())
        return stores.holding;
    return stores.known.contains(QString()) ? QStringList() : stores.known;
}

core::Result<std::optional<QString>> fillCluster(const StoreCandidates &stores)
{
    const QStringList names = storesMeant(stores);
    if (names.size() <= 1)
        return names.isEmpty() ? std::nullopt : std::optional(names.first());
    // Which stores have a secret is only for callers who may list secrets.
    return core::failure(
        core::ErrorCode::ClusterAmbiguous,
        stores.holding.isEmpty()
            ? u"There are several stores of this type. Name the cluster: %1."_s.arg(
                  core::alternatives(names))
            : u"Several clusters have this secret. Name the cluster."_s,
        u"/cluster_name"_s);
}

} // namespace sb::domain

#include "server/requests/submit/store_choice.h"

namespace sb::domain {

QStringList storesMeant(const StoreCandidates &stores)
{
    const bool hasUnnamed = stores.known.contains(QString());
    QStringList holding = stores.holding;
    if (holding.removeAll(QString()) > 0 && hasUnnamed) {
        // No request can name that store, so it wins against others. A name that no agent reports
        // leads to it as well, and may have rules of its own.
        holding.removeIf([&](const QString &name) { return stores.known.contains(name); });
    }
    if (!holding.isEmpty())
        return holding;
    return hasUnnamed ? QStringList{QString()} : stores.known;
}

} // namespace sb::domain

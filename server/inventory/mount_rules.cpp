#include "server/inventory/mount_rules.h"

#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

void judgeMounts(api::Store &store, QStringList agentMounts)
{
    if (!api::hasMounts(store.providerType))
        return;
    const bool isAnySilent = agentMounts.removeAll(QString()) > 0;
    const bool isKnown = !store.defaultMount.isEmpty();
    const QString meanwhile =
        isKnown
            ? u"Requests without a mount still go to %1."_s.arg(core::quoted(store.defaultMount))
            : u"Until then, the agent chooses the mount of a request that names none."_s;
    if (agentMounts.size() > 1) {
        for (QString &mount : agentMounts)
            mount = core::quoted(mount);
        store.mountNote =
            u"Its agents report the default mounts %1. Give all of them the same. %2"_s.arg(
                core::enumeration(agentMounts), meanwhile);
    } else if (!isKnown && isAnySilent) {
        store.mountNote =
            u"An agent reports no default mount. Upgrade or revoke that agent. "_s + meanwhile;
    } else if (isKnown && !agentMounts.isEmpty() && agentMounts.first() != store.defaultMount) {
        store.reportedMount = agentMounts.first();
        store.mountNote =
            u"Its agents now report the default mount %1. An administrator must confirm it. %2"_s
                .arg(core::quoted(store.reportedMount), meanwhile);
    }
}

QString mountErrorsText(const QJsonObject &errors)
{
    QStringList sentences;
    for (auto error = errors.begin(); error != errors.end(); ++error) {
        const QString text = u"Discovery of mount %1 failed: %2"_s.arg(core::quoted(error.key()),
                                                                       error.value().toString());
        sentences.append(text.endsWith(u'.') ? text : QString(text + u'.'));
    }
    return sentences.join(u' ');
}

} // namespace sb::domain

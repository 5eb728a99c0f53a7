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
            : u"In the meantime, the agent chooses the mount for requests that do not specify "
              u"one."_s;
    if (agentMounts.size() > 1) {
        for (QString &mount : agentMounts)
            mount = core::quoted(mount);
        store.mountNote = u"Its agents report different default mounts: %1. Configure them all to "
                          u"use the same one. %2"_s.arg(core::enumeration(agentMounts), meanwhile);
    } else if (!isKnown && isAnySilent) {
        store.mountNote =
            u"One of its agents does not report a default mount. Upgrade or revoke that agent. "_s +
            meanwhile;
    } else if (isKnown && !agentMounts.isEmpty() && agentMounts.first() != store.defaultMount) {
        store.reportedMount = agentMounts.first();
        store.mountNote = u"Its agents now report %1 as the default mount. An administrator must "
                          u"confirm this. %2"_s.arg(core::quoted(store.reportedMount), meanwhile);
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

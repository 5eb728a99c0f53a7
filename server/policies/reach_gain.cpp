#include "server/policies/reach_gain.h"

#include "server/platform/common/selector_keys.h"
#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString enumerationInQuotes(QStringList names)
{
    for (QString &name : names)
        name = core::quoted(name);
    return core::enumeration(names);
}

QString reachGainText(const ReachGain &gain)
{
    QString text = gain.kind;
    if (gain.kind != "policy"_L1)
        text += gain.kind == "grant"_L1 ? u" of the role"_s : u" of the environment"_s;
    text += u' ' + core::quoted(gain.name);
    if (!gain.holders.isEmpty())
        text += u" to "_s + enumerationInQuotes(gain.holders);
    QStringList rules;
    for (const auto &[key, value] : gain.scope)
        rules.append(key + u' ' + core::quoted(value));
    return u"%1 (%2)"_s.arg(text, rules.join(u", "_s));
}

} // namespace

QString reachGainSentence(const ReachGain &gain)
{
    const QString sentence = gain.scope.contains(mountKey)
                                 ? u"The %1 now also applies to requests without a mount, because "
                                   u"they use the default mount %2."_s
                                 : u"The %1 now also applies to requests that specify their "
                                   u"store’s default mount, and to the secrets listed there: %2."_s;
    return sentence.arg(reachGainText(gain), enumerationInQuotes(gain.mounts));
}

} // namespace sb::domain

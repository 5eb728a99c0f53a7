#include "console/texts/rule_words.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/core/wording.h"

#include <QRegularExpression>
#include <QUrl>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString checkedPlaceText(const api::Scope &place)
{
    QStringList parts;
    for (const auto &[key, words] : {std::pair(u"secret_ref_prefix"_s, tr("at %1")),
                                     std::pair(u"kv_mount"_s, tr("in the mount %1")),
                                     std::pair(u"cluster_name"_s, tr("in the store %1"))}) {
        if (place.contains(key))
            parts.append(words.arg(core::quoted(place.at(key))));
    }
    return parts.join(u' ');
}

} // namespace

QStringList groupsIn(const QString &needs)
{
    // The name of a role can have a plus, too.
    static const QRegularExpression plus(uR"( \+ (?=\d+ of ))"_s);
    return needs.split(plus);
}

QString requirementText(const QString &needs)
{
    return groupsIn(needs).join(tr(" and "));
}

QString inRuleWords(const QString &sentence)
{
    const auto unquoted = [](const QString &pattern) {
        return QRegularExpression(u"“[^”]*”(*SKIP)(*FAIL)|"_s + pattern);
    };
    // Whole phrases, because folders and roles stand in these sentences without quotes.
    static const std::pair<QRegularExpression, QString> phrases[] = {
        {unquoted(u"^The workflow of this policy"_s), u"This rule"_s},
        {unquoted(u"^Policies that"_s), u"Rules that"_s},
        {unquoted(uR"(\b([Tt]his|[Tt]he|[Aa]|No|strict|stricter) policy(?=[ .,]))"_s),
         u"\\1 rule"_s},
        {unquoted(uR"(\b(edit|simulate) policies\b)"_s), u"\\1 rules"_s},
        {unquoted(u" has a stricter workflow"_s), u" has a stricter rule"_s},
        {unquoted(u" gets the workflow (?=“)"_s), u" gets the settings of "_s},
        {unquoted(uR"( \+ (?=\d+ of ))"_s), u" and "_s}};
    QString text = sentence;
    for (const auto &[phrase, words] : phrases)
        text.replace(phrase, words);
    return text;
}

QString approvalInRuleWords(QString text)
{
    static const QRegularExpression extras(
        uR"(“[^”]*”(*SKIP)(*FAIL)|\d+ approvals: | \(workflow “[^”]*”\)(?=\.$))"_s);
    static const QRegularExpression share(uR"(“[^”]*”(*SKIP)(*FAIL)|(?<=\d) from (?=“))"_s);
    return text.remove(extras).replace(share, u" of "_s);
}

QString coveredText(const api::PathCheck &path, bool isPartial)
{
    const QString place =
        checkedPlaceText(path.place) + (isPartial ? tr(" that you may list") : QString());
    if (path.state == api::PathState::Covers) {
        QStringList names = path.secretNames;
        if (path.secrets > names.size())
            names.append(tr("%1 more").arg(path.secrets - names.size()));
        return tr("covers %1 %2: %3.")
            .arg(counted(path.secrets, tr("secret"), tr("secrets")), place,
                 core::enumeration(names));
    }
    const QString verdict = path.state == api::PathState::Dead ? tr("covers nothing %1.")
                            : path.state == api::PathState::Unknown
                                ? tr("cannot be checked, because no secret is known %1.")
                                : tr("covers no known secret %1.");
    // Only the server's text has the cause. It follows the sentence that names the rule.
    const QString end = core::quoted(path.rule) + u'.';
    return verdict.arg(place) +
           (path.text.contains(end) ? path.text.section(end, 1) : QString(u' ' + path.text));
}

QStringList withHostsOnly(QStringList channels)
{
    for (QString &channel : channels) {
        if (channel.contains("://"_L1))
            channel =
                u"%1:%2"_s.arg(channel.section(u':', 0, 0), QUrl(channel.section(u':', 1)).host());
    }
    return channels;
}

} // namespace sb::console

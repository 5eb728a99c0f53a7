#include "console/texts/rule_words.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/core/wording.h"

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

QString coveredText(const api::PathCheck &path, bool isPartial)
{
    const QString place =
        checkedPlaceText(path.place) + (isPartial ? tr(" that you can list") : QString());
    if (path.state == api::PathState::Covers) {
        QStringList names = path.secretNames;
        if (path.secrets > names.size())
            names.append(tr("%1 more").arg(path.secrets - names.size()));
        return tr("covers %1 %2: %3. %4")
            .arg(counted(path.secrets, tr("secret"), tr("secrets")), place,
                 core::enumeration(names), path.advice)
            .trimmed();
    }
    const QString verdict = path.state == api::PathState::Dead ? tr("covers nothing %1.")
                            : path.state == api::PathState::Unknown
                                ? tr("cannot be checked because there are no known secrets %1.")
                                : tr("covers no known secrets %1.");
    const QString advice = path.advice.isEmpty() && path.isMistake() ? path.text : path.advice;
    return u"%1 %2"_s.arg(verdict.arg(place), advice).trimmed();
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

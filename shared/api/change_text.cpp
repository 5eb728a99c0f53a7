#include "shared/api/change_text.h"

#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"

#include <array>

namespace sb::api {

using namespace Qt::StringLiterals;

bool isOfWholeSecret(const AccessRequest &request)
{
    return isOfWholeSecret(request.targetProviderType, request.targetProviderConfig,
                           request.targetKeys);
}

QStringList keysNotFound(const AccessRequest &request)
{
    QStringList keys;
    if (!request.keyChanges || !request.keyChanges->isResult || request.undoesId)
        return keys;
    for (const KeyChange &change : request.keyChanges->keys) {
        if (change.state == KeyState::Absent &&
            (!request.isPatch() || request.removedKeys.contains(change.keyName)))
            keys.append(change.keyName);
    }
    return keys;
}

QString changeText(const AccessRequest &request, Tense tense)
{
    const auto part = [tense](const std::array<QStringView, 2> &verb, qsizetype count,
                              QStringView what) {
        return u"%1 %2 %3%4"_s.arg(verb.at(static_cast<std::size_t>(tense)), QString::number(count),
                                   what, count == 1 ? u""_s : u"s"_s);
    };
    if (request.deletesOrRestores()) {
        constexpr std::array<QStringView, 2> deletes{u"Delete", u"deleted"};
        constexpr std::array<QStringView, 2> restores{u"Restore", u"restored"};
        return u"%1 the secret"_s.arg(
            (request.deletesSecret ? deletes : restores).at(static_cast<std::size_t>(tense)));
    }
    if (request.isPatch() && isOfWholeSecret(request) && !request.undoesId) {
        constexpr std::array<QStringView, 2> replace{u"Replace", u"replaced"};
        return u"%1 all content"_s.arg(replace.at(static_cast<std::size_t>(tense)));
    }
    const qsizetype removed = request.removedKeys.size();
    const qsizetype written = request.targetKeys.size() - removed;
    if (!request.undoesId && removed == 0)
        return {};
    const qsizetype found =
        tense == Tense::Perfect ? removed - keysNotFound(request).size() : removed;
    QString text = request.undoesId
                       ? part({u"undo a change to", u"undid a change to"}, written, u"key")
                   : found == 0 ? u"removed no keys"_s
                                : part({u"remove", u"removed"}, found, u"key");
    if (!request.undoesId && written > 0)
        text.prepend(part({u"change", u"wrote"}, written, u"value") + u" and "_s);
    if (tense == Tense::Order)
        text[0] = text[0].toUpper();
    return text;
}

QStringList markedKeys(const QStringList &keys, const QStringList &removed)
{
    QStringList marked;
    for (const QString &key : removed)
        marked.append(key + u" (remove)"_s);
    for (const QString &key : keys) {
        if (!removed.contains(key))
            marked.append(key);
    }
    return marked;
}

QStringList markedKeys(const AccessRequest &request)
{
    if (isOfWholeSecret(request))
        return {u"%1 (whole secret)"_s.arg(keyOfPlainSecret)};
    return markedKeys(request.targetKeys, request.removedKeys);
}

QString undoEffect(const QString &versionBefore)
{
    if (versionBefore.isEmpty() || versionBefore == "0"_L1)
        return u"The change created the secret, so undoing it removes its keys. The secret itself "
               u"is kept."_s;
    return u"Undoing reverts the keys to their values in version %1 and removes any keys that the "
           u"change added. No one sees the values, except those of plain keys."_s.arg(
               versionBefore);
}

QString undoText(const AccessRequest &request)
{
    if (request.restoresSecret)
        return u"Restoring brings back the deleted secret and its values. No one sees the values, except those of plain keys."_s;
    return request.undoesId ? undoEffect(request.undone.value("version_before"_L1).toString())
                            : QString();
}

} // namespace sb::api

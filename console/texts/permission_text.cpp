#include "console/texts/permission_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

bool areAllPermissions(const QStringList &keys)
{
    return std::ranges::all_of(model::allPermissions(),
                               [&](const QString &key) { return keys.contains(key); });
}

QStringList firstAbilities(const QStringList &keys)
{
    constexpr qsizetype most = 3;
    QStringList all = model::abilitiesOf(keys);
    if (all.size() <= most)
        return all;
    return all.first(most - 1) << tr("do %1 other things").arg(all.size() - most + 1);
}

} // namespace

QString withCapitalStart(QString text)
{
    return text.replace(0, 1, text.left(1).toUpper());
}

QString withSmallStart(QString text)
{
    return text.replace(0, 1, text.left(1).toLower());
}

QString withoutFullStop(const QString &text)
{
    return oneLine(text.endsWith(u'.') ? text.chopped(1) : text);
}

QString permissionLabel(const QString &key)
{
    return withCapitalStart(oneLine(model::abilityOf(key)));
}

QString permissionTip(const QString &key)
{
    const model::Permission *known = model::findPermission(key);
    return known ? u"%1: %2"_s.arg(key, known->description)
                 : tr("This permission requires a newer version of the console.");
}

QString permissionsText(const QStringList &keys)
{
    if (keys.isEmpty())
        return tr("No permissions");
    return areAllPermissions(keys) ? tr("Everything")
                                   : withCapitalStart(model::abilitiesOf(keys).join(u", "_s));
}

QString abilitiesText(const QStringList &keys)
{
    return areAllPermissions(keys) ? tr("do everything") : core::enumeration(firstAbilities(keys));
}

bool hasEffectIn(const api::Scope &scope, const QString &key)
{
    return scope.empty() || model::hasEffectInScope(key);
}

QString markedRoleName(const QString &name, bool isEmergencyRole)
{
    return isEmergencyRole ? tr("%1 (emergency)").arg(name) : name;
}

QString grantSentence(const api::Role &role, const api::Scope &scope, const QString &place)
{
    QStringList keys = role.permissions;
    keys.removeIf([&](const QString &key) { return !hasEffectIn(scope, key); });
    if (areAllPermissions(keys))
        return tr("Can do everything, everywhere");
    if (keys.isEmpty() && role.isEmergencyRole)
        return tr("Approves alone in an emergency %1").arg(place);
    // A role without permissions still matters, because a rule can require it.
    if (keys.isEmpty())
        return tr("Counts as “%1” %2").arg(oneLine(role.name), place);
    // Leave out these two permissions. Most roles have them, so they would hide what distinguishes
    // this one.
    QStringList distinctive = keys;
    distinctive.removeAll(model::permissions::secretList);
    distinctive.removeAll(model::permissions::agentList);
    QStringList phrases = firstAbilities(distinctive.isEmpty() ? keys : distinctive);
    for (QString &phrase : phrases)
        phrase.insert(phrase.indexOf(u' '), phrase.startsWith("do "_L1) ? u"es"_s : u"s"_s);
    if (role.isEmergencyRole)
        phrases.prepend(tr("approves alone in an emergency"));
    return withCapitalStart(core::enumeration(phrases)) + u' ' + place;
}

} // namespace sb::console

#include "shared/api/rule_text.h"

#include "shared/core/wording.h"

#include <QRegularExpression>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

/// Removes `key` from the selector and returns its value. That way, only unknown keys from later
/// versions are left at the end.
QString takeSelectorValue(Selector &selector, const QString &key)
{
    const auto bound = selector.extract(key);
    return bound ? bound.mapped() : QString();
}

bool isOnlyStoreOfType(const SecretNames &names, const QString &providerType)
{
    const auto stores = names.storesOf({});
    return stores && stores->size() == 1 && stores->front().providerType == providerType;
}

/// Describes the selector's location from the path outward to the store, which is the order that
/// people use.
QStringList locationWords(Selector &selector, const SecretNames *names)
{
    const QString path = takeSelectorValue(selector, u"secret_ref_prefix"_s);
    const QString mount = takeSelectorValue(selector, u"kv_mount"_s);
    const QString store = takeSelectorValue(selector, u"cluster_name"_s);
    const QString provider = takeSelectorValue(selector, u"provider_type"_s);
    const bool isFolder = path.endsWith(u'/');
    if (isFolder && names && !provider.isEmpty() &&
        (!store.isEmpty() || isOnlyStoreOfType(*names, provider)))
        return {u"folder "_s + names->nameOf({.providerType = provider,
                                              .clusterName = store,
                                              .kvMount = mount,
                                              .effectiveRef = path})};
    QStringList words;
    if (!path.isEmpty())
        words.append((isFolder ? u"folder %1"_s : u"paths starting with %1"_s).arg(path));
    if (!mount.isEmpty())
        words.append(u"mount "_s + mount);
    if (!store.isEmpty())
        words.append(u"%1 store %2"_s.arg(provider, store).trimmed());
    else if (!provider.isEmpty())
        words.append(u"every %1 store"_s.arg(provider));
    return words;
}

QString environmentKindText(const QString &type)
{
    static const QHash<QString, QString> adjectives{{u"dev"_s, u"development"_s},
                                                    {u"staging"_s, u"staging"_s},
                                                    {u"uat"_s, u"acceptance"_s},
                                                    {u"prod"_s, u"production"_s}};
    if (type.isEmpty())
        return u"environment"_s;
    return adjectives.value(type, u"“%1”"_s.arg(type)) + u" environment"_s;
}

/// Describes the selector's project and environment. Empty if it names neither.
QString ownerWords(Selector &selector, const QString &projectName)
{
    const bool hasProject = !takeSelectorValue(selector, u"project_id"_s).isEmpty();
    const QString project = projectName.isEmpty() ? u"(hidden)"_s : projectName;
    const QString name = takeSelectorValue(selector, u"environment"_s);
    const QString type = takeSelectorValue(selector, u"environment_type"_s);
    if (!name.isEmpty())
        return u"%1 %2%3"_s.arg(environmentKindText(type),
                                hasProject ? QString(project + u'/') : QString(), name);
    if (type.isEmpty())
        return hasProject ? u"project %1"_s.arg(project) : QString();
    return u"every %1%2"_s.arg(environmentKindText(type),
                               hasProject ? u" in project %1"_s.arg(project) : QString());
}

} // namespace

QString whereText(const Selector &selector, const QString &projectName, const SecretNames *names)
{
    Selector left = selector;
    const QString type = takeSelectorValue(left, u"type"_s);
    QStringList words = locationWords(left, names);
    words.append(ownerWords(left, projectName));
    for (const auto &[key, value] : left)
        words.append(u"%1 %2"_s.arg(key, value));
    words.removeAll(QString());
    if (words.isEmpty())
        return type.isEmpty()      ? u"Default rule"_s
               : type == "read"_L1 ? u"All other reads"_s
                                   : u"All other changes"_s;
    if (!type.isEmpty())
        words.prepend(type == "read"_L1 ? u"reads"_s : u"changes"_s);
    QString text = words.join(u" in "_s);
    text[0] = text.at(0).toUpper();
    return text;
}

QString needsText(const Workflow &workflow)
{
    QStringList parts;
    for (const ApproverGroup &group : groupsOf(workflow)) {
        const QString number = QString::number(group.minApprovers);
        if (group.minApprovers == 0)
            continue;
        parts.append(!group.roleId.isNull() ? (group.minApprovers == 1 ? u"%1 approval from %2"_s
                                                                       : u"%1 approvals from %2"_s)
                                                  .arg(number, group.roleName)
                     : group.minApprovers == 1 ? u"1 approver"_s
                                               : u"%1 approvers"_s.arg(number));
    }
    return parts.isEmpty() ? u"no approval"_s : core::enumeration(parts);
}

QString shortNeedsText(const Workflow &workflow)
{
    QStringList parts;
    for (const ApproverGroup &group : groupsOf(workflow)) {
        if (group.minApprovers > 0)
            parts.append(
                u"%1 from %2"_s.arg(QString::number(group.minApprovers),
                                    group.roleId.isNull() ? u"any approver"_s : group.roleName));
    }
    return parts.size() > 1 ? parts.join(u", "_s) : QString();
}

qsizetype endOfProduction(const QString &name)
{
    static const QRegularExpression word(uR"((?<![a-z0-9])(?<!(?<![a-z0-9])(?:non|not|pre)[-_. ]))"
                                         uR"((?:prod|production|prd|live)(?:[^a-z0-9]|\z))"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = word.match(name);
    return match.hasMatch() ? match.capturedEnd() : 0;
}

} // namespace sb::api

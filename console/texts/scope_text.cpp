#include "console/texts/scope_text.h"

#include "console/style/tr.h"
#include "console/texts/store_type.h"
#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

std::vector<std::pair<QString, QString>> stages()
{
    using Type = api::EnvironmentType;
    return {{tr("Development"), api::toName(Type::Dev)},
            {tr("Staging"), api::toName(Type::Staging)},
            {tr("Acceptance"), api::toName(Type::Uat)},
            {tr("Production"), api::toName(Type::Prod)},
            {tr("Other"), api::toName(Type::Other)}};
}

QString labelOfStage(const QString &type)
{
    for (const auto &[label, name] : stages()) {
        if (name == type)
            return label;
    }
    return type;
}

QString labelOfBound(const QString &key)
{
    if (key == "project_id"_L1)
        return tr("Project");
    if (key == "environment"_L1)
        return tr("Environment");
    if (key == "environment_type"_L1)
        return tr("Environment type");
    if (key == "provider_type"_L1)
        return tr("Provider");
    if (key == "secret_ref_prefix"_L1)
        return tr("Path starts with");
    if (key == "cluster_name"_L1)
        return tr("Store");
    if (key == "kv_mount"_L1)
        return tr("KV mount");
    if (key == "type"_L1)
        return tr("Action");
    return key;
}

QString valueOfBound(const QString &key, const QString &value, const NameOf &nameOf)
{
    if (key == "type"_L1 && value == "patch"_L1)
        return tr("change");
    if (key == "environment_type"_L1)
        return labelOfStage(value);
    if (key == "provider_type"_L1)
        return storeTypeName(value);
    const auto id = core::uuidFromText(value);
    return nameOf && key == "project_id"_L1 && id ? nameOf(*id) : value;
}

QString boundsText(const api::Scope &bounds, const NameOf &nameOf)
{
    QStringList parts;
    for (const auto &[key, value] : bounds)
        parts.append(u"%1: %2"_s.arg(labelOfBound(key), valueOfBound(key, value, nameOf)));
    return parts.isEmpty() ? tr("Everything") : parts.join(u", "_s);
}

QString differenceText(const api::SelectorMismatch &mismatch, const NameOf &nameOf)
{
    // Only name the rule's prefix, which is more informative than the request's whole path.
    if (mismatch.key == "secret_ref_prefix"_L1)
        return tr("Path does not start with %1").arg(mismatch.rule);
    const QString has = mismatch.request.value_or(QString());
    return tr("%1: %2, not %3")
        .arg(labelOfBound(mismatch.key),
             has.isEmpty() ? tr("none") : valueOfBound(mismatch.key, has, nameOf),
             valueOfBound(mismatch.key, mismatch.rule, nameOf));
}

} // namespace sb::console

#include "cli/requests/submit/patch_values.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

PatchValues PatchValues::outline(const QStringList &further) const
{
    const auto placeholder = [] { return core::SecretBytes::copyOf(std::string_view("x")); };
    PatchValues copy;
    copy.m_all.reserve(m_all.size());
    for (const client::PatchValue &each : m_all)
        copy.m_all.push_back({.keyName = each.keyName,
                              .value = placeholder(),
                              .generate = each.generate,
                              .isKept = each.isKept,
                              .isRemoved = each.isRemoved,
                              .ask = each.ask});
    for (const QString &key : further) {
        if (!copy.has(key))
            copy.m_all.push_back({.keyName = key, .value = placeholder()});
    }
    return copy;
}

bool PatchValues::has(const QString &key) const
{
    return std::ranges::contains(m_all, key, &client::PatchValue::keyName);
}

QStringList PatchValues::keys() const
{
    QStringList names;
    for (const client::PatchValue &value : m_all)
        names.append(value.keyName);
    return names;
}

Result<void> PatchValues::checkKey(const QString &key) const
{
    if (key.isEmpty())
        return failure(ErrorCode::InvalidValue, u"A key name is required."_s);
    // Hide anything after `=`, because it may be a value.
    if (has(key))
        return failure(ErrorCode::InvalidValue,
                       u"The key “%1%2” was specified twice."_s.arg(
                           key.section(u'=', 0, 0), key.contains(u'=') ? u"=…"_s : QString()));
    return {};
}

Result<void> PatchValues::add(const QString &key, const api::GeneratedValue &value)
{
    if (const auto named = checkKey(key); !named)
        return named;
    m_all.push_back({.keyName = key, .generate = value});
    return {};
}

Result<void> PatchValues::remove(const QString &key)
{
    if (const auto named = checkKey(key); !named)
        return named;
    m_all.push_back({.keyName = key, .isRemoved = true});
    return {};
}

Result<void> PatchValues::ask(const QString &key, const api::ValueAsk &whom)
{
    if (const auto named = checkKey(key); !named)
        return named;
    m_all.push_back({.keyName = key, .ask = whom});
    return {};
}

Result<void> PatchValues::add(const QString &key, Result<core::SecretBytes> value)
{
    if (const auto named = checkKey(key); !named)
        return named;
    if (!value)
        return failure(value);
    m_all.push_back({.keyName = key, .value = std::move(*value)});
    return {};
}

} // namespace sb::cli

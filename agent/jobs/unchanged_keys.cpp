#include "agent/jobs/unchanged_keys.h"

#include "shared/api/store_rules.h"

namespace sb::agent {

namespace {

/// Returns the keys that have the same value in both, or an empty list unless both are JSON
/// objects.
QStringList equalKeysWithin(const core::SecretBytes &held, const core::SecretBytes &wanted)
{
    const auto before = Bundle::parse(held);
    const auto after = Bundle::parse(wanted);
    if (!before || !after)
        return {};
    QStringList keys;
    // Compare values the way people see them, so the number 1 and the string "1" are equal.
    for (const Bundle::Value &value : after->values({})) {
        if (before->holds(value.key, value.bytes))
            keys.append(value.key);
    }
    return keys;
}

} // namespace

std::optional<QStringList> unchangedKeysOf(const JobTools &tools, const Work &work,
                                           const std::vector<NewValue> &values,
                                           const StoredSecret &before)
{
    // Report nothing for a signed order, because the server must learn nothing about a locked
    // value.
    if (tools.order || !tools.reportsKeyNames || before.isDisabled)
        return std::nullopt;
    if (!before.exists)
        return QStringList();
    const auto bundle = Bundle::parse(before.content, before.values);
    if (!bundle)
        return std::nullopt;
    const bool isWhole = work.target.isWhole || api::isWholeValue(work.target.config);
    QStringList keys;
    for (const NewValue &value : values) {
        if (value.asIn)
            continue;
        if (bundle->holds(value.key, value.bytes, value.type)) {
            keys.append(value.key);
        } else if (isWhole) {
            for (const Bundle::Value &held : bundle->values({value.key}))
                keys += equalKeysWithin(held.bytes, value.bytes);
        }
    }
    return reportableKeys(std::move(keys));
}

} // namespace sb::agent

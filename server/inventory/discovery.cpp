#include "server/inventory/discovery.h"

#include "server/agents/agent_targeting.h"
#include "server/inventory/discovered_secret.h"
#include "server/inventory/discovery_limits.h"
#include "server/platform/common/location.h"
#include "server/platform/common/name_rules.h"
#include "shared/api/job_payload.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/api/store.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxTextLength = 1024;

bool isPlainText(const QJsonValue &value)
{
    const QString text = value.toString();
    return value.isString() && !text.isEmpty() && text.size() <= maxTextLength &&
           !containsControlCharacter(text);
}

bool isLabelSelector(const QJsonValue &value)
{
    if (!value.isObject())
        return false;
    const QJsonObject labels = value.toObject();
    return std::all_of(labels.begin(), labels.end(), isPlainText);
}

/// Returns whether `value` only has valid options for this provider type. Agents fail a job whose
/// configuration has any other key.
bool isProviderConfig(const QString &providerType, const QJsonValue &value)
{
    if (!value.isObject())
        return false;
    const QJsonObject config = value.toObject();
    for (auto member = config.begin(); member != config.end(); ++member) {
        const api::ProviderOption *option = api::findProviderOption(providerType, member.key());
        if (!option || !(option->form == api::OptionForm::Texts ? isLabelSelector(member.value())
                                                                : isPlainText(member.value())))
            return false;
    }
    return true;
}

QString validateConfig(const QString &providerType)
{
    const QString names = api::providerOptionNames(providerType, u", "_s);
    return names.isEmpty() ? u"must be empty: this store type has no options"_s
                           : u"must contain only these options, with non-empty values: "_s + names;
}

/// Checks everything except the size limits, which the targets in an existing configuration may
/// exceed.
core::Result<void> checkPayloadForm(const QJsonObject &payload)
{
    const QString providerType = payload.value(u"target_provider_type"_s).toString();
    core::Error error{.code = core::ErrorCode::InvalidValue};
    const auto fault = [&](const QString &member, const QString &detail) {
        error.details.push_back({core::jsonPointer(u"/payload"_s, member), detail});
    };
    const bool isKnownType = api::providerTypeNames().contains(providerType);
    if (!isKnownType)
        fault(u"target_provider_type"_s, api::unknownProviderType(providerType));
    if (const QString slash = api::validateLeadingSlash(
            {.providerType = providerType, .text = payload.value(u"scope"_s).toString()});
        !slash.isEmpty())
        fault(u"scope"_s, slash);
    for (auto member = payload.begin(); member != payload.end(); ++member) {
        if (member.key() == "target_provider_type"_L1)
            continue;
        if (member.key() == "cluster_name"_L1 || member.key() == "scope"_L1) {
            if (!isPlainText(member.value()))
                fault(member.key(), u"must be a string of 1 to 1,024 characters"_s);
        } else if (member.key() == "label_selector"_L1) {
            if (!isLabelSelector(member.value()))
                fault(member.key(), u"must be an object with string values"_s);
        } else if (member.key() == "target_provider_config"_L1) {
            if (isKnownType && !isProviderConfig(providerType, member.value()))
                fault(member.key(), validateConfig(providerType));
        } else {
            fault(member.key(),
                  core::unknownWord(u"key", member.key(),
                                    {u"target_provider_type"_s, u"target_provider_config"_s,
                                     u"cluster_name"_s, u"scope"_s, u"label_selector"_s}));
        }
    }
    if (error.details.empty())
        return {};
    return core::failure(std::move(error));
}

core::Failure misconfigured(const QString &pointer, const QString &detail)
{
    return core::failure(core::ErrorCode::InvalidValue, detail, pointer);
}

/// Rewrites the error's JSON pointers from a job's member names to those of a target entry.
core::Failure misconfigured(const QString &pointer, core::Error error)
{
    for (core::ErrorDetail &fault : error.details)
        fault.pointer = pointer + fault.pointer.sliced(fault.pointer.indexOf(u'/', 1))
                                      .replace(u"/target_"_s, u"/"_s)
                                      .replace(u"/cluster_name"_s, u"/cluster"_s);
    return core::failure(std::move(error));
}

core::Result<DiscoverTarget> discoverTargetFrom(const QJsonValue &entry, const QString &pointer)
{
    if (!entry.isObject())
        return misconfigured(pointer, u"must be an object"_s);
    const QJsonObject object = entry.toObject();
    static const QStringList known{u"name"_s, u"cluster"_s, u"provider_type"_s,
                                   u"provider_config"_s, u"scope"_s};
    for (const QString &key : object.keys()) {
        if (!known.contains(key))
            return misconfigured(core::jsonPointer(pointer, key),
                                 core::unknownWord(u"key", key, known));
    }
    for (const QString &key : {u"name"_s, u"cluster"_s, u"provider_type"_s}) {
        if (!isPlainText(object.value(key)))
            return misconfigured(core::jsonPointer(pointer, key),
                                 u"must be a string of 1 to 1,024 characters"_s);
    }
    DiscoverTarget target{.name = object.value(u"name"_s).toString(),
                          .cluster = object.value(u"cluster"_s).toString(),
                          .providerType = object.value(u"provider_type"_s).toString(),
                          .providerConfig = object.value(u"provider_config"_s).toObject()};
    QJsonObject payload = payloadOf(target);
    // Copy the raw values, so that checkPayloadForm can detect a wrong type.
    if (object.contains(u"provider_config"_s))
        payload.insert(u"target_provider_config"_s, object.value(u"provider_config"_s));
    if (object.contains(u"scope"_s)) {
        payload.insert(u"scope"_s, object.value(u"scope"_s));
        target.scope = object.value(u"scope"_s).toString();
    }
    if (const auto usable = checkPayloadForm(payload); !usable)
        return misconfigured(pointer, usable.error());
    if (const auto reachable = jobTargetFrom(agentScopeOf(target)); !reachable)
        return misconfigured(pointer, reachable.error());
    return target;
}

} // namespace

core::Result<void> checkDiscoveryPayload(const QJsonObject &payload)
{
    if (const auto usable = checkPayloadForm(payload); !usable)
        return core::failure(usable);
    auto faults = validateOptionSizes(payload.value("target_provider_config"_L1).toObject(),
                                      u"/payload/target_provider_config"_s);
    if (!fitsLabelLimit(payload.value("label_selector"_L1).toObject()))
        faults.push_back(
            {u"/payload/label_selector"_s, u"must be at most %1 KiB"_s.arg(maxLabelBytes / 1024)});
    if (faults.empty())
        return {};
    return core::failure(
        core::Error{.code = core::ErrorCode::InvalidValue, .details = std::move(faults)});
}

QJsonObject payloadOf(const DiscoverTarget &target)
{
    return api::toJson({.providerType = target.providerType,
                        .providerConfig = target.providerConfig,
                        .clusterName = target.cluster,
                        .scope = target.scope});
}

QJsonObject agentScopeOf(const DiscoverTarget &target)
{
    return {{u"cluster_name"_s, target.cluster}, {u"provider"_s, target.providerType}};
}

core::Result<std::vector<DiscoverTarget>> discoverTargetsFrom(const QJsonArray &entries)
{
    std::vector<DiscoverTarget> targets;
    QStringList names;
    for (qsizetype at = 0; at < entries.size(); ++at) {
        const QString pointer = u'/' + QString::number(at);
        auto target = discoverTargetFrom(entries.at(at), pointer);
        if (!target)
            return core::failure(target);
        if (names.contains(target->name))
            return misconfigured(pointer + u"/name"_s, u"More than one target is named %1."_s.arg(
                                                           core::quoted(target->name)));
        names.append(target->name);
        targets.push_back(std::move(*target));
    }
    return targets;
}

std::chrono::milliseconds discoveryInterval(std::optional<int> ownSeconds,
                                            std::optional<std::chrono::milliseconds> setting,
                                            int found)
{
    // Discovering Vault or Google takes one call per secret, and the store may log every call.
    constexpr int secretsPerHour = 500;
    if (ownSeconds)
        return std::chrono::seconds(*ownSeconds);
    const std::chrono::hours bySize(1 + std::max(found - 1, 0) / secretsPerHour);
    return setting.value_or(
        std::min<std::chrono::seconds>(bySize, std::chrono::seconds(api::maxDiscoverSeconds)));
}

} // namespace sb::domain

#include "server/inventory/discovered_secret.h"

#include "shared/api/provider_types.h"

#include <algorithm>
#include <map>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

bool isTextMap(const QJsonValue &value)
{
    const QJsonObject object = value.toObject();
    return value.isObject() && std::all_of(object.begin(), object.end(),
                                           [](const QJsonValue &text) { return text.isString(); });
}

} // namespace

ScopeTarget placeOf(const api::DiscoveredSecret &secret,
                    const std::vector<EnvironmentClaim> &claims, const QString &defaultMount)
{
    ScopeTarget place{
        .location = {.providerType = secret.providerType, .effectiveRef = secret.secretRef}};
    const QString mount = secret.providerConfig.value("kvMount"_L1).toString();
    if (!secret.clusterName.isEmpty())
        place.location.clusterName = secret.clusterName;
    if (!mount.isEmpty())
        place.location.kvMount = mount;
    place.isDefaultMount = !mount.isEmpty() && mount == defaultMount;
    return claimedPlace(std::move(place), claims);
}

Due dueOf(const SecretDates &dates, std::int64_t maxAgeSeconds)
{
    using api::DueSource;
    if (dates.neverDue)
        return {.source = DueSource::Never};
    if (!dates.oldSince)
        return {};
    if (dates.ownDueAt)
        return {DueSource::OwnDate, dates.ownDueAt};
    Due byAge;
    if (maxAgeSeconds > 0 && !api::factsOf(dates.providerType).createsDatabaseUsers)
        byAge = {DueSource::Age, dates.oldSince->plusSeconds(maxAgeSeconds), !dates.isAgeExact};
    const bool isOldBefore = api::factsOf(dates.providerType).deletesAtExpiry && byAge.at &&
                             byAge.at < dates.expiresAtSource;
    if (dates.expiresAtSource && !isOldBefore)
        return {DueSource::Store, dates.expiresAtSource};
    return byAge;
}

std::vector<SecretSighting> foldedByRef(const std::vector<SecretSighting> &sightings)
{
    std::map<QString, SecretSighting> byRef;
    for (const SecretSighting &sighting : sightings) {
        const auto [entry, isNew] = byRef.try_emplace(sighting.secretRef, sighting);
        if (isNew)
            continue;
        SecretSighting later = sighting;
        if (!later.createdAtSource)
            later.createdAtSource = entry->second.createdAtSource;
        if (!later.updatedAtSource)
            later.updatedAtSource = entry->second.updatedAtSource;
        entry->second = std::move(later);
    }
    std::vector<SecretSighting> folded;
    folded.reserve(byRef.size());
    for (auto &[ref, sighting] : byRef)
        folded.push_back(std::move(sighting));
    return folded;
}

bool fitsLabelLimit(const QJsonObject &labels)
{
    qsizetype bytes = 0;
    for (auto label = labels.begin(); label != labels.end() && bytes <= maxLabelBytes; ++label)
        bytes += label.key().toUtf8().size() + label.value().toString().toUtf8().size();
    return bytes <= maxLabelBytes;
}

QJsonObject knownProviderConfig(const QString &providerType, const QJsonObject &config)
{
    QJsonObject known;
    for (const api::ProviderOption &option : api::providerOptions(providerType)) {
        const QJsonValue value = config.value(option.name);
        if (option.form == api::OptionForm::Texts ? isTextMap(value) : value.isString())
            known.insert(option.name, value);
    }
    return known;
}

} // namespace sb::domain

#include "server/inventory/plain_settings.h"

#include "server/locks/lock_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/environment_repository.h"
#include "shared/checks/plain_settings.h"

#include <algorithm>
#include <ranges>

#include <QJsonDocument>

namespace sb::services {

using namespace Qt::StringLiterals;
using domain::PlainValues;
using domain::ScopeTarget;
using storage::StoredValues;
using storage::Transaction;

namespace {

/// Finds the secrets, and fills in their places and lists.
QHash<QUuid, StoredValues> findWithLists(Transaction &tx, const QSet<QUuid> &ids)
{
    if (ids.isEmpty())
        return {};
    auto secrets = storage::plain_values::find(tx, ids);
    std::vector<ScopeTarget> places;
    for (const StoredValues &secret : std::as_const(secrets))
        places.push_back(secret.current.place);
    const auto lists = plainKeysAt(tx, places);
    for (std::size_t at = 0; StoredValues & secret : secrets) {
        secret.current.place = places.at(at);
        secret.current.plainKeys = lists.at(at++);
    }
    return secrets;
}

/// Keeps the listed keys that the secret has, and hides the values that the safety net catches.
PlainValues allowedAmong(PlainValues values, const StoredValues &secret)
{
    const domain::CurrentValues &current = secret.current;
    std::erase_if(values, [&](const auto &entry) {
        return !current.keys || !current.keys->contains(entry.first) ||
               !current.isListed(entry.first);
    });
    for (auto &value : values | std::views::values) {
        if (value &&
            !(secret.mayShowValues && checks::plainValueOf(value->text.toStdString(), value->type)))
            value.reset();
    }
    return values;
}

/// Encodes the values as an array of `[key, text, type]`, or `[key]` for a hidden one.
core::SecretBytes encodedPlainValues(const PlainValues &values)
{
    QJsonArray entries;
    for (const auto &[key, value] : values)
        entries.append(value ? QJsonArray{key, value->text, value->type.text()} : QJsonArray{key});
    QByteArray json = QJsonDocument(entries).toJson(QJsonDocument::Compact);
    return core::SecretBytes::takeFrom(json);
}

PlainValues decodedPlainValues(const core::Result<core::SecretBytes> &bytes)
{
    PlainValues values;
    if (!bytes)
        return values;
    for (const QJsonValue entry :
         QJsonDocument::fromJson(core::viewOf(*bytes).toByteArray()).array()) {
        auto &value = values[entry[0].toString()];
        if (const auto type = api::fromName<api::ValueType>(entry[2].toString()))
            value = api::PlainValue{.text = entry[1].toString(), .type = *type};
    }
    return values;
}

} // namespace

std::vector<QStringList> plainKeysAt(Transaction &tx, std::vector<ScopeTarget> &places)
{
    if (places.empty())
        return {};
    QStringList refs;
    for (const ScopeTarget &place : places)
        refs.append(place.location.effectiveRef);
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    for (ScopeTarget &place : places)
        place = domain::claimedPlace({.location = place.location,
                                      .isDefaultMount = place.isDefaultMount,
                                      .storeId = place.storeId,
                                      .storeNames = place.storeNames},
                                     claims);

    auto [policies, workflows] = storage::workflows::listWithPoliciesForEach(tx, places);
    std::ranges::sort(policies, domain::ranksBefore);
    std::vector<const api::Policy *> ranked;
    ranked.reserve(policies.size());
    for (const api::Policy &policy : policies)
        ranked.push_back(&policy);
    std::vector<QStringList> lists;
    lists.reserve(places.size());
    for (const ScopeTarget &place : places)
        lists.push_back(domain::plainKeysUnder(
            domain::choosePolicy(ranked, workflows, place, api::RequestType::Read).workflow,
            place.location));

    if (std::ranges::all_of(lists, &QStringList::isEmpty))
        return lists;
    const auto allLocks = storage::locks::listAtEach(tx, places);
    for (auto &&[list, locks] : std::views::zip(lists, allLocks)) {
        if (domain::lockingAgentOf(locks))
            list.clear();
    }
    return lists;
}

QHash<QUuid, domain::CurrentValues> PlainSettings::load(Transaction &tx,
                                                        const QSet<QUuid> &secretIds) const
{
    QHash<QUuid, domain::CurrentValues> loaded;
    for (auto secrets = findWithLists(tx, secretIds);
         const auto &[id, secret] : secrets.asKeyValueRange())
        loaded.insert(id, secret.current)->values = allowedAmong(open(secret), secret);
    return loaded;
}

QHash<QUuid, QStringList> PlainSettings::shownKeys(Transaction &tx,
                                                   const QSet<QUuid> &secretIds) const
{
    QHash<QUuid, QStringList> keys;
    for (const auto secrets = load(tx, secretIds);
         const auto &[id, secret] : secrets.asKeyValueRange()) {
        for (const auto &[key, value] : secret.values) {
            if (value)
                keys[id].append(key);
        }
    }
    return keys;
}

void PlainSettings::takeReported(Transaction &tx, const api::Job &job, const QString &version,
                                 const PlainValues &reported) const
{
    if (reported.empty() || !job.secretId || !job.claimedAt)
        return;
    for (const StoredValues &secret : findWithLists(tx, {*job.secretId})) {
        if (secret.current.readAt == job.claimedAt && secret.current.version == version)
            save(tx, secret, allowedAmong(reported, secret));
    }
}

int PlainSettings::removeUnlisted(Transaction &tx, const QSet<QUuid> &secretIds) const
{
    // Lock the rows in the same order as a listing does.
    QList<StoredValues> secrets = findWithLists(tx, secretIds).values();
    std::ranges::sort(secrets, {}, [](const StoredValues &secret) {
        return secret.current.place.location.effectiveRef.toUtf8();
    });
    int changed = 0;
    for (const StoredValues &secret : std::as_const(secrets)) {
        const PlainValues stored = open(secret);
        const PlainValues allowed = allowedAmong(stored, secret);
        if (!secret.sealed.isEmpty() && (allowed.empty() || allowed != stored)) {
            save(tx, secret, allowed);
            ++changed;
        }
    }
    return changed;
}

QByteArray PlainSettings::sealNewValue(const QUuid &wrapId, const api::PlainValue &value) const
{
    return m_key.sealNewPlainValue(wrapId, encodedPlainValues({{u"new"_s, value}}));
}

std::optional<api::PlainValue> PlainSettings::openNewValue(const QUuid &wrapId,
                                                           const QByteArray &sealed) const
{
    return decodedPlainValues(m_key.openNewPlainValue(wrapId, sealed))[u"new"_s];
}

/// Returns nothing for values of another version, which an older server leaves behind.
PlainValues PlainSettings::open(const StoredValues &stored) const
{
    if (stored.sealed.isEmpty())
        return {};
    return decodedPlainValues(
        m_key.openPlainValues(stored.current.secretId, stored.current.version, stored.sealed));
}

void PlainSettings::save(Transaction &tx, const StoredValues &stored,
                         const PlainValues &values) const
{
    const domain::CurrentValues &secret = stored.current;
    storage::plain_values::replace(
        tx, secret.secretId, stored.sealed,
        values.empty()
            ? QByteArray()
            : m_key.sealPlainValues(secret.secretId, secret.version, encodedPlainValues(values)));
}

} // namespace sb::services

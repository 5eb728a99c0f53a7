#include "agent/vault/vault_listing.h"

#include "agent/providers/json_parts.h"
#include "agent/vault/vault_channel.h"
#include "shared/codec/json_reader.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::HttpResponse;
using codec::JsonNode;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Limit for the JSON values in one folder's listing, with room for the surrounding members.
constexpr qsizetype maxNames = static_cast<qsizetype>(maxListed) + 1000;
constexpr int forbidden = 403;

QJsonObject labelsOf(const JsonNode &data)
{
    QJsonObject labels;
    if (const auto custom = objectIn(data, u"custom_metadata")) {
        for (const auto &[name, value] : custom->members()) {
            if (value.isString())
                labels.insert(name, value.toText());
        }
    }
    return labels;
}

/// True if the current version is destroyed or deleted. A deletion time in the future doesn't
/// count, because with `delete_version_after`, every version has one from the start.
bool isDeleted(const JsonNode &data, const QString &version)
{
    const auto current = objectIn(objectIn(data, u"versions"), version);
    if (!current)
        return false;
    const auto destroyed = current->member(u"destroyed");
    if (destroyed && destroyed->isBool() && destroyed->toBool())
        return true;
    const auto deletion = current->member(u"deletion_time");
    if (!deletion || !deletion->isString() || deletion->utf8().empty())
        return false;
    const auto time = core::timestampFromText(deletion->toText());
    return !time || *time <= core::SystemClock().now();
}

/// True if servers and proxies leave the name unchanged when it is used in a path.
bool isPlainName(const QString &name)
{
    const QString bare = name.endsWith(u'/') ? name.chopped(1) : name;
    return !bare.isEmpty() && bare != "."_L1 && bare != ".."_L1 && !bare.contains(u'/');
}

core::Failure tooManyNames()
{
    return failure(
        ErrorCode::InvalidValue,
        u"A folder has more than %1 entries. Specify a scope that excludes it."_s.arg(maxListed));
}

Result<QStringList> namesFrom(const HttpResponse &response)
{
    if (response.status == 404)
        return QStringList();
    const auto body = codec::JsonDocument::parseObject(response.text(), maxNames);
    // Tell an oversized listing from a malformed response: only the former has this many commas.
    if (!body && response.text().count(',') >= maxNames)
        return tooManyNames();
    const auto data = body ? objectIn(body->root(), u"data") : std::nullopt;
    const auto keys = data ? data->member(u"keys") : std::nullopt;
    if (!keys || !keys->isArray())
        return vaultInvalidResponse();
    QStringList names;
    for (const JsonNode &key : keys->elements()) {
        if (!key.isString())
            return vaultInvalidResponse();
        names.append(key.toText());
    }
    return names;
}

/// Returns nullopt if the secret does not exist or its current version is deleted.
Result<std::optional<ListedSecret>> secretFrom(const QString &ref, const HttpResponse &response)
{
    if (response.status == 404)
        return std::optional<ListedSecret>();
    const auto body = codec::JsonDocument::parseObject(response.text());
    const auto data = body ? objectIn(body->root(), u"data") : std::nullopt;
    if (!data)
        return vaultInvalidResponse();
    codec::ObjectReader reader(*data, codec::Strictness::Lenient);
    ListedSecret secret{.secretRef = ref};
    const auto version = reader.integer(u"current_version");
    secret.createdAt = reader.time(u"created_time");
    secret.updatedAt = reader.time(u"updated_time");
    if (!reader.finish() || !version)
        return vaultInvalidResponse();
    secret.version = QString::number(*version);
    // Version 0 means that only metadata exists. No value was ever written.
    if (*version == 0 || isDeleted(*data, secret.version))
        return std::optional<ListedSecret>();
    secret.labels = labelsOf(*data);
    secret.versionCreatedAt = core::timestampFromText(
        textIn(objectIn(objectIn(data, u"versions"), secret.version), u"created_time"));
    return std::optional(std::move(secret));
}

QStringList takeBatch(QStringList &from)
{
    const qsizetype rest = std::max<qsizetype>(from.size() - VaultChannel::atOnce, 0);
    QStringList taken = from.mid(rest);
    from.resize(rest);
    return taken;
}

} // namespace

Result<std::vector<HttpResponse>> VaultListing::ask(const QStringList &refs,
                                                    QLatin1StringView query) const
{
    QStringList paths;
    for (const QString &ref : refs)
        paths.append(u"/v1/"_s + vaultPath(m_place.mount) + u"/metadata/"_s +
                     vaultPath(m_place.base + ref) + query);
    return m_ask(paths);
}

void VaultListing::note(const QString &directory, const QString &name)
{
    const QString ref = directory + name;
    if (!ref.startsWith(m_place.refPrefix))
        return;
    // If the name is empty, append a dot, because `ref` alone would mean the whole folder.
    if (!isPlainName(name) || !isListable(ref))
        m_leaveOut(name.isEmpty() ? ref + u'.' : ref, invalidName.toString());
    else if (!name.endsWith(u'/'))
        m_secrets.append(ref);
    else if (ref.count(u'/') <= deepestListed)
        m_directories.append(ref);
    else
        m_leaveOut(ref, u"too deep"_s);
}

/// Returns the folder part of the prefix. Folders above it do not matter.
QString VaultListing::root() const
{
    return m_place.refPrefix.left(m_place.refPrefix.lastIndexOf(u'/') + 1);
}

core::Failure VaultListing::closed(const QString &capability, const QString &hint) const
{
    // The server looks for “(403)” in this message to switch to listing single folders
    // (server/agents/store_repository.cpp).
    return failure(ErrorCode::Forbidden,
                   u"The Vault policy does not allow this agent to list these secrets (403). It "
                   u"needs the %1 capability on %2/metadata/%3*.%4"_s.arg(
                       capability, m_place.mount, m_place.base + root(), hint));
}

Result<void> VaultListing::openDirectories()
{
    const QStringList directories = takeBatch(m_directories);
    const auto responses = ask(directories, vaultListQuery);
    // The response exceeded the size limit.
    if (!responses && responses.error().code == ErrorCode::PayloadTooLarge)
        return tooManyNames();
    if (!responses)
        return failure(responses);
    for (qsizetype at = 0; at < directories.size(); ++at) {
        const int status = responses->at(static_cast<std::size_t>(at)).status;
        if (status == forbidden && directories[at] == root())
            return closed(u"list"_s, m_place.namespaceHint);
        if (status == forbidden) {
            m_leaveOut(directories[at], u"403"_s);
            continue;
        }
        const auto names = namesFrom(responses->at(static_cast<std::size_t>(at)));
        if (!names)
            return failure(names);
        for (const QString &name : *names)
            note(directories[at], name);
    }
    return {};
}

Result<void> VaultListing::describeSecrets()
{
    const QStringList refs = takeBatch(m_secrets);
    const auto responses = ask(refs);
    if (!responses)
        return failure(responses);
    for (qsizetype at = 0; at < refs.size(); ++at) {
        const bool isOpen = responses->at(static_cast<std::size_t>(at)).status != forbidden;
        m_isAnyOpen = m_isAnyOpen || isOpen;
        m_isAnyClosed = m_isAnyClosed || !isOpen;
        if (!isOpen) {
            m_leaveOut(refs[at], u"403"_s);
            continue;
        }
        auto secret = secretFrom(refs[at], responses->at(static_cast<std::size_t>(at)));
        if (!secret)
            return failure(secret);
        if (const auto added = addListed(m_listed, std::move(*secret)); !added)
            return failure(added);
    }
    return {};
}

Result<std::vector<ListedSecret>> VaultListing::run(const std::stop_token &stop)
{
    m_directories = {root()};
    while (!m_directories.isEmpty() || !m_secrets.isEmpty()) {
        if (stop.stop_requested())
            return failure(ErrorCode::Unavailable, u"stopped"_s);
        // Read the pending secrets as soon as there are enough for a full parallel batch, before
        // opening more folders. This limits the number of names in memory.
        const bool isEnough = m_secrets.size() >= VaultChannel::atOnce || m_directories.isEmpty();
        const auto step = isEnough ? describeSecrets() : openDirectories();
        if (!step)
            return failure(step);
    }
    // Fail if no secret's metadata was readable, because names alone aren't a usable inventory.
    if (m_isAnyClosed && !m_isAnyOpen)
        return closed(u"read"_s);
    return std::move(m_listed);
}

} // namespace sb::agent

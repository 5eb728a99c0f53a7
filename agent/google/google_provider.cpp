#include "agent/google/google_provider.h"

#include "agent/google/google_login.h"
#include "agent/google/google_refusal.h"
#include "agent/providers/json_parts.h"
#include "agent/providers/retry.h"
#include "shared/api/store_rules.h"
#include "shared/codec/json_writer.h"
#include "shared/core/base64_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QJsonDocument>

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonNode;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

/// Returns the CRC-32C checksum as a decimal string, which is the format that Google uses.
QString crc32cOf(const SecretBytes &bytes)
{
    quint32 sum = 0xFFFFFFFFU;
    for (const unsigned char byte : bytes.span()) {
        sum ^= byte;
        for (int bit = 0; bit < 8; ++bit)
            sum = (sum >> 1U) ^ (0x82F63B78U & (0U - (sum & 1U)));
    }
    return QString::number(~sum);
}

template <typename T> bool hasGoogleError(const Result<T> &result, ErrorCode code)
{
    return !result && result.error().code == code;
}

Result<JsonDocument> googleDocumentOf(Result<outbound::HttpsResponse> response,
                                      const QString &right)
{
    constexpr qsizetype maxValues = 1'000'000;
    if (!response)
        return failure(response);
    if (response->status != 200)
        return googleRefusal(*response, right);
    auto document = JsonDocument::parseObject(response->body, maxValues);
    core::wipe(response->body);
    return document ? std::move(document) : googleInvalidResponse();
}

/// Returns the last segment of a resource name: a secret's name or a version's number. We ignore
/// the rest, which identifies the project by number.
QString googleIdOf(const JsonNode &resource)
{
    return textIn(resource, u"name").section(u'/', -1);
}

std::optional<core::Timestamp> googleTimeIn(const JsonNode &resource, QStringView name)
{
    return core::timestampFromText(textIn(resource, name));
}

QJsonObject googleMapIn(const JsonNode &resource, QStringView name)
{
    const auto map = objectIn(resource, name);
    return map ? map->toQJson().toObject() : QJsonObject();
}

core::Failure goneFromGoogle(const QString &version)
{
    return failure(ErrorCode::InvalidValue,
                   u"Version %1 is no longer available in Google Secret Manager."_s.arg(version));
}

QString noteOnAliases(const JsonNode &secret, const QString &version)
{
    const QJsonObject aliases = googleMapIn(secret, u"versionAliases");
    QStringList stale;
    for (const QString &alias : aliases.keys()) {
        if (aliases.value(alias).toVariant().toString() == version)
            stale.append(core::quoted(alias));
    }
    return stale.isEmpty()
               ? QString()
               : u"Applications that request %1 will still get version %2. Update the alias in "
                 u"Google Secret Manager."_s.arg(core::alternatives(stale), version);
}

} // namespace

GoogleProvider::GoogleProvider(GoogleSettings settings, crypto::RandomSource &random)
    : CloudProvider(u"gcp-sm"_s, random), m_settings(std::move(settings)),
      m_channel({.name = u"Google Secret Manager"_s,
                 .caPem = m_settings.caPem,
                 .caSetting = u"SB_GCP_CA_FILE"_s},
                [this](const std::stop_token &stop) { return logInAtGoogle(m_settings, stop); })
{}

QUrl GoogleProvider::urlOf(const QString &path) const
{
    const QString location =
        m_settings.location.isEmpty() ? QString() : u"/locations/"_s + m_settings.location;
    const QString base = m_settings.endpoint.toString();
    return QUrl(base + (base.endsWith(u'/') ? u"v1/projects/"_s : u"/v1/projects/"_s) +
                m_settings.project + location + u"/secrets"_s + path);
}

Result<JsonDocument> GoogleProvider::get(const QString &right, const QString &path,
                                         const std::stop_token &stop)
{
    return googleDocumentOf(m_channel.get(urlOf(path), stop), right);
}

Result<JsonDocument> GoogleProvider::describe(const QString &name, const QString &version,
                                              const std::stop_token &stop)
{
    return get(u"versions.get"_s, u"/%1/versions/%2"_s.arg(name, version), stop);
}

Result<GoogleProvider::Version> GoogleProvider::access(const QString &name, const QString &version,
                                                       const std::stop_token &stop)
{
    const auto response =
        get(u"versions.access"_s, u"/%1/versions/%2:access"_s.arg(name, version), stop);
    if (hasGoogleError(response, ErrorCode::NotFound))
        return Version{};
    if (hasGoogleError(response, ErrorCode::PreconditionFailed))
        return Version{.number = version.toLongLong(), .bytes = failure(response)};
    if (!response)
        return failure(response);
    const qint64 number = googleIdOf(response->root()).toLongLong();
    const auto payload = objectIn(response->root(), u"payload");
    const auto data = payload ? payload->member(u"data") : std::nullopt;
    auto bytes = data && data->isString() ? core::bytesFromBase64(data->utf8()) : std::nullopt;
    if (number < 1 || !bytes)
        return googleInvalidResponse();
    if (const QString sum = textIn(payload, u"dataCrc32c");
        !sum.isEmpty() && sum != crc32cOf(*bytes))
        return failure(ErrorCode::Unavailable,
                       u"The value was corrupted in transit from Google."_s);
    return Version{.number = number, .bytes = std::move(*bytes)};
}

Result<GoogleProvider::Version> GoogleProvider::newestOf(const QString &name,
                                                         const std::stop_token &stop)
{
    constexpr int maxLag = 500;
    auto newest = access(name, u"latest"_s, stop);
    // If access was refused, the error doesn't include the version number, so look it up.
    if (newest && !newest->bytes) {
        const auto latest = describe(name, u"latest"_s, stop);
        if (!latest && !hasGoogleError(latest, ErrorCode::NotFound))
            return failure(latest);
        newest = latest ? access(name, googleIdOf(latest->root()), stop) : Version{};
    }
    // `latest` can lag behind for hours, and only access by number is consistent, so probe for
    // newer versions.
    for (int lag = 0; newest && lag < maxLag; ++lag) {
        auto next = access(name, QString::number(newest->number + 1), stop);
        if (next && next->number == 0)
            return newest;
        newest = std::move(next);
    }
    return newest ? failure(ErrorCode::Unavailable, u"Google did not report the latest version."_s)
                  : failure(newest);
}

Result<GoogleProvider::State> GoogleProvider::stateOf(const QString &name, const Version &version,
                                                      const std::stop_token &stop)
{
    const auto facts = describe(name, QString::number(version.number), stop);
    if (!facts)
        return hasGoogleError(facts, ErrorCode::NotFound) ? googleInvalidResponse()
                                                          : failure(facts);
    const QString state = textIn(facts->root(), u"state");
    if (state == "DESTROYED"_L1)
        return State::Destroyed;
    if (state == "DISABLED"_L1)
        return State::Disabled;
    return failure(ErrorCode::InvalidValue, version.bytes.error().message);
}

Result<StoredSecret> GoogleProvider::contentOf(const Target &target, const std::stop_token &stop)
{
    const auto newest = newestOf(target.secretRef, stop);
    if (!newest)
        return failure(newest);
    const QString number = QString::number(newest->number);
    if (newest->number > 0 && newest->bytes)
        return cloudSecretOf(target, *newest->bytes, number);
    StoredSecret missing = missingInCloud(
        target, u"in project %1 (%2)"_s.arg(m_settings.project, m_settings.location.isEmpty()
                                                                    ? u"global"_s
                                                                    : m_settings.location));
    if (newest->number == 0)
        return missing;
    const auto state = stateOf(target.secretRef, *newest, stop);
    if (!state)
        return failure(state);
    if (*state == State::Disabled)
        return disabledInCloud(target, number, u"Google"_s);
    missing.version = missing.shownVersion = number;
    missing.place = u"because version %1 was destroyed"_s.arg(number);
    return missing;
}

void GoogleProvider::addCreationTime(const Target &target, StoredSecret &secret,
                                     const std::stop_token &stop)
{
    if (const auto version = describe(target.secretRef, secret.version, stop))
        secret.times.createdAt = googleTimeIn(version->root(), u"createTime");
}

Result<StoredSecret> GoogleProvider::readNewest(const Target &target, const std::stop_token &stop)
{
    auto secret = contentOf(target, stop);
    if (secret && secret->exists)
        addCreationTime(target, *secret, stop);
    if (!secret || (target.patchedKeys.isEmpty() && !secret->version.isEmpty()))
        return secret;
    const auto facts = get(u"secrets.get"_s, u'/' + target.secretRef, stop);
    if (!facts)
        return hasGoogleError(facts, ErrorCode::NotFound) ? std::move(secret) : failure(facts);
    secret->isOnlyName = secret->version.isEmpty();
    secret->times.expiresAt = googleTimeIn(facts->root(), u"expireTime");
    if (const auto end = secret->times.expiresAt)
        secret->remark =
            u"Google will delete this secret and all its versions at %1. To keep it, change its "
            u"expiry in Secret Manager."_s.arg(QLatin1StringView(core::toTextTs(*end)));
    if (textIn(facts->root(), u"secretType") == "CLOUD_SQL_DB_CREDENTIALS"_L1)
        secret->whyReadOnly =
            u"This Cloud SQL password is managed by Google. Rotate it in Google Cloud."_s;
    return secret;
}

Result<StoredSecret> GoogleProvider::readVersion(const Target &target,
                                                 const EarlierVersion &version,
                                                 const std::stop_token &stop)
{
    for (const QString &number : {version.name, version.next}) {
        // Only accept version numbers, because Google would treat anything else as an alias.
        if (!number.isEmpty() && (number.toLongLong() < 1 || !number.front().isDigit()))
            return failure(ErrorCode::InvalidValue,
                           u"The recorded version is not a valid Google Secret Manager version."_s);
    }
    StoredSecret earlier = missingInCloud(target, {});
    if (!version.name.isEmpty()) {
        const auto found = access(target.secretRef, version.name, stop);
        if (!found || found->number == 0)
            return found ? goneFromGoogle(version.name) : failure(found);
        if (!found->bytes) {
            const auto state = stateOf(target.secretRef, *found, stop);
            if (!state)
                return failure(state);
            const QString why = *state == State::Destroyed
                                    ? u"Version %1 was destroyed in Google Secret Manager."_s
                                    : u"Version %1 is disabled in Google Secret Manager. Enable it "
                                      u"there, then submit the request again."_s;
            return failure(ErrorCode::InvalidValue, why.arg(version.name));
        }
        earlier = cloudSecretOf(target, *found->bytes, version.name);
        if (version.needsTime)
            addCreationTime(target, earlier, stop);
    }
    if (version.next.isEmpty())
        return earlier;
    const auto remark = checkTimeOfNext(target.secretRef, version, stop);
    if (!remark)
        return failure(remark);
    earlier.remark = *remark;
    return earlier;
}

Result<QString> GoogleProvider::checkTimeOfNext(const QString &name, const EarlierVersion &version,
                                                const std::stop_token &stop)
{
    const auto next = describe(name, version.next, stop);
    // Only access by number is consistent, so use that to confirm that the version is really gone.
    if (hasGoogleError(next, ErrorCode::NotFound)) {
        const auto found = access(name, version.next, stop);
        if (!found || found->number == 0)
            return found ? goneFromGoogle(version.next) : failure(found);
        return failure(ErrorCode::Unavailable,
                       u"Google has not returned details for version %1 yet."_s.arg(version.next));
    }
    if (!next)
        return failure(next);
    const auto made = googleTimeIn(next->root(), u"createTime");
    if (!made)
        return googleInvalidResponse();
    return checkUndoneVersion(version, *made, u"Google"_s, u"project"_s);
}

Result<void> GoogleProvider::create(const Target &target, const std::stop_token &stop)
{
    QJsonArray replicas;
    for (const QString &location : m_settings.replicas)
        replicas.append(QJsonObject{{u"location"_s, location}});
    QJsonObject body;
    if (!replicas.isEmpty())
        body[u"replication"] =
            QJsonObject{{u"userManaged"_s, QJsonObject{{u"replicas"_s, replicas}}}};
    else if (m_settings.location.isEmpty())
        body[u"replication"] = QJsonObject{{u"automatic"_s, QJsonObject()}};
    // This call writes no value, so a lost response doesn't leave the write in doubt.
    const auto made = googleDocumentOf(
        m_channel
            .change(target, CloudChannel::Method::Post, urlOf(u"?secretId="_s + target.secretRef),
                    QJsonDocument(body).toJson(QJsonDocument::Compact), stop)
            .response,
        u"secrets.create"_s);
    if (hasGoogleError(made, ErrorCode::Forbidden))
        return failure(ErrorCode::Forbidden,
                       u"The secret does not exist, and the agent is not allowed to create it. "
                       u"Create the secret, or grant secretmanager.secrets.create."_s);
    return made || hasGoogleError(made, ErrorCode::Conflict) ? Result<void>() : failure(made);
}

Settled GoogleProvider::withAliases(const QString &name, Settled written,
                                    const std::stop_token &stop)
{
    const qint64 replaced = written.version.toLongLong() - 1;
    if (replaced == 0)
        return written;
    const auto facts = get(u"secrets.get"_s, u'/' + name, stop);
    // The write has succeeded, so an error must not fail its job.
    const QString note =
        facts ? noteOnAliases(facts->root(), QString::number(replaced))
              : u"The agent could not check whether an alias points to the replaced version. "_s +
                    facts.error().message;
    written.race.note = QString(written.race.note + u' ' + note).trimmed();
    return written;
}

WriteStep<Settled> GoogleProvider::addVersion(const Target &target, const StoredSecret &before,
                                              const SecretBytes &bytes, const std::stop_token &stop)
{
    if (bytes.isEmpty())
        return notWritten(
            failure(ErrorCode::InvalidValue, u"Google does not accept an empty value."_s));
    const auto changed = changedMeanwhile();
    bool mayBeAdded = false;
    const auto add = [&]() -> Result<JsonDocument> {
        // Compare the content too, because a recreated secret reuses the same version numbers.
        const auto now = contentOf(target, stop);
        if (!now)
            return failure(now);
        if (now->version != before.version || !now->content.equals(before.content))
            return changed;
        codec::JsonWriter json;
        json.beginObject().key(u"payload").beginObject().base64(u"data", viewOf(bytes));
        json.field(u"dataCrc32c", crc32cOf(bytes)).endObject().endObject();
        auto sent =
            m_channel.change(target, CloudChannel::Method::Post,
                             urlOf(u"/%1:addVersion"_s.arg(target.secretRef)), json.take(), stop);
        mayBeAdded = sent.mayBeDone;
        return googleDocumentOf(std::move(sent.response), u"versions.add"_s);
    };
    // Try adding the version first. That way, an agent that isn't allowed to create secrets can
    // still write to an existing secret with no versions.
    auto added = add();
    if (hasGoogleError(added, ErrorCode::NotFound)) {
        if (!before.version.isEmpty())
            return notWritten(changed);
        const auto made = create(target, stop);
        added = made ? add() : failure(made);
        if (made && hasGoogleError(added, ErrorCode::NotFound))
            return notWritten(
                failure(ErrorCode::Unavailable,
                        u"The new secret is not visible in Google Secret Manager yet."_s));
    }
    if (!added)
        return writeFailure(added.error(), mayBeAdded);
    const qint64 number = googleIdOf(added->root()).toLongLong();
    if (number < 1)
        return maybeWritten(googleInvalidResponse());
    Settled written = numberedWriteOf(before.version, number);
    written.times = {.createdAt = googleTimeIn(added->root(), u"createTime"),
                     .expiresAt = before.times.expiresAt};
    return withAliases(target.secretRef, std::move(written), stop);
}

Result<Settled> GoogleProvider::settle(const Target &target, const QString &version,
                                       const StoredSecret &now,
                                       const std::function<Holds(const StoredSecret &)> &holds,
                                       const std::stop_token &stop)
{
    const qint64 newest = now.shownVersion.toLongLong();
    // If the newest version is lower than the recorded one, the secret was deleted, possibly along
    // with our write.
    bool isClear = newest >= version.toLongLong();
    for (qint64 number = version.toLongLong() + 1; number <= newest; ++number) {
        const auto later = access(target.secretRef, QString::number(number), stop);
        if (!later)
            return failure(later);
        if (later->number == 0 || !later->bytes)
            return Settled{};
        const Holds found = holds(cloudSecretOf(target, *later->bytes, QString::number(number)));
        if (found == Holds::Yes)
            return withAliases(target.secretRef, numberedWriteOf(version, number), stop);
        isClear = isClear && found == Holds::No;
    }
    return Settled{.outcome = isClear ? WriteOutcome::NotWritten : WriteOutcome::Unknown};
}

Result<std::optional<ListedSecret>> GoogleProvider::withVersion(ListedSecret secret,
                                                                const ListTarget &target,
                                                                const std::stop_token &stop)
{
    const auto latest = retryProvider<JsonDocument>(
        random(), stop, [&] { return describe(secret.secretRef, u"latest"_s, stop); },
        maxPageRetry);
    // The secret has no version yet, which is how Terraform leaves it.
    if (hasGoogleError(latest, ErrorCode::NotFound)) {
        secret.isUnreadable = true;
        return std::optional(std::move(secret));
    }
    if (hasGoogleError(latest, ErrorCode::Forbidden)) {
        target.leaveOut(secret.secretRef, u"needs secretmanager.versions.get"_s);
        return std::optional<ListedSecret>();
    }
    if (!latest)
        return failure(latest);
    const QString state = textIn(latest->root(), u"state");
    if (state == "DESTROYED"_L1)
        return std::optional<ListedSecret>();
    secret.isUnreadable = state == "DISABLED"_L1;
    secret.version = googleIdOf(latest->root());
    secret.updatedAt = googleTimeIn(latest->root(), u"createTime");
    secret.versionCreatedAt = secret.updatedAt;
    return std::optional(std::move(secret));
}

Result<std::vector<ListedSecret>> GoogleProvider::list(const ListTarget &target,
                                                       const std::stop_token &stop)
{
    // Use only half of the project's metadata quota, because other clients need it too.
    constexpr std::chrono::milliseconds pace{200};
    if (const auto known = checkOptionNames(u"gcp-sm"_s, target.config); !known)
        return failure(known);
    std::vector<ListedSecret> listed;
    QDeadlineTimer turn;
    QString next;
    do {
        const QString query =
            u"?pageSize=250&pageToken="_s + QString::fromLatin1(QUrl::toPercentEncoding(next));
        const auto page = retryProvider<JsonDocument>(
            random(), stop, [&] { return get(u"secrets.list"_s, query, stop); }, maxPageRetry);
        if (!page)
            return failure(page);
        for (const JsonNode &secret : elementsIn(page->root(), u"secrets")) {
            const QString name = googleIdOf(secret);
            if (!api::validateStoreName(u"gcp-sm", name).isEmpty())
                return googleInvalidResponse();
            if (!name.startsWith(target.scope.value_or(QString())))
                continue;
            if (!client::pauseFor(std::chrono::milliseconds(turn.remainingTime()), stop))
                return failure(ErrorCode::Unavailable, u"The agent was stopped."_s);
            turn.setRemainingTime(pace);
            auto found = withVersion({.secretRef = name,
                                      .labels = googleMapIn(secret, u"labels"),
                                      .createdAt = googleTimeIn(secret, u"createTime"),
                                      .expiresAt = googleTimeIn(secret, u"expireTime")},
                                     target, stop);
            const auto added = found ? addListed(listed, std::move(*found)) : failure(found);
            if (!added)
                return failure(added);
        }
        next = textIn(page->root(), u"nextPageToken");
    } while (!next.isEmpty());
    return listed;
}

Result<void> GoogleProvider::probe(const std::stop_token &stop)
{
    const auto facts = get(u"secrets.get"_s, u"/secret-broker-probe"_s, stop);
    const bool isServed = facts || hasGoogleError(facts, ErrorCode::NotFound) ||
                          hasGoogleError(facts, ErrorCode::Forbidden);
    return isServed ? Result<void>() : failure(facts);
}

} // namespace sb::agent

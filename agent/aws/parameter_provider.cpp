#include "agent/aws/parameter_provider.h"

#include "agent/aws/aws_refusal.h"
#include "agent/aws/aws_value.h"
#include "agent/providers/cloud_channel.h"
#include "agent/providers/json_parts.h"
#include "agent/providers/retry.h"
#include "shared/api/name_prefix.h"
#include "shared/api/store_rules.h"
#include "shared/codec/json_writer.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

#include <limits>

#include <QSet>

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonNode;
using codec::JsonWriter;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

const QString parameterType = u"aws-params"_s;
constexpr int parameterPageSize = 50;
constexpr std::size_t standardTierBytes = 4096;

/// Returns 0 if the version is missing.
qint64 parameterVersionIn(const JsonNode &object)
{
    const auto version = object.member(u"Version");
    return version ? version->toQJson().toInteger() : 0;
}

QByteArray getParameterBody(const QString &name, const QString &version, bool decrypts)
{
    JsonWriter json;
    json.beginObject().field(u"Name", version.isEmpty() ? name : QString(name + u':' + version));
    return json.field(u"WithDecryption", decrypts).endObject().take();
}

QByteArray describeParametersBody(const QString &prefix, const QString &next)
{
    JsonWriter json;
    json.beginObject().field(u"MaxResults", parameterPageSize).fieldIfPresent(u"NextToken", next);
    // Only filter by nested prefixes. A top-level parameter may be stored without its leading
    // slash, and the filter would miss it.
    if (prefix.count(u'/') > 1) {
        json.key(u"ParameterFilters").beginArray().beginObject();
        json.field(u"Key", u"Name"_s).field(u"Option", u"BeginsWith"_s);
        json.field(u"Values", QStringList{prefix}).endObject().endArray();
    }
    return json.endObject().take();
}

QString rootedNameIn(const JsonNode &parameter)
{
    const QString name = textIn(parameter, u"Name");
    return name.startsWith(u'/') ? name : QString(u'/' + name);
}

core::Failure parameterVersionGone(const QString &version)
{
    return failure(ErrorCode::InvalidValue,
                   u"Parameter Store no longer has version %1. It keeps only the last 100 "
                   u"versions, and deleting a parameter removes them all."_s.arg(version));
}

QStringList parameterLabelsIn(const JsonNode &entry)
{
    QStringList labels;
    for (const JsonNode &label : elementsIn(entry, u"Labels")) {
        if (label.isString())
            labels.append(core::quoted(label.toText()));
    }
    return labels;
}

/// Returns a note about labels that stay on older versions, newest first. It names only a few
/// versions, because long notes are truncated.
QString parameterLabelNote(const std::map<qint64, QStringList> &labels)
{
    constexpr qsizetype maxVersions = 3;
    if (labels.empty())
        return {};
    QStringList notes;
    for (auto each = labels.rbegin(); each != labels.rend() && notes.size() < maxVersions; ++each)
        notes.append(u"Applications that request %1 will still receive version %2."_s.arg(
            core::alternatives(each->second), QString::number(each->first)));
    if (std::ssize(labels) > maxVersions)
        notes.append(u"Older versions have labels too."_s);
    return notes.join(u' ') + u" To give them the new value, move the label in AWS."_s;
}

QString parameterExpiryNote(const JsonNode &entry)
{
    for (const JsonNode &policy : elementsIn(entry, u"Policies")) {
        if (textIn(policy, u"PolicyType") != "Expiration"_L1)
            continue;
        const auto text = JsonDocument::parseObject(textIn(policy, u"PolicyText").toUtf8());
        const auto end = core::timestampFromText(
            text ? textIn(objectIn(text->root(), u"Attributes"), u"Timestamp") : QString());
        return u"AWS will delete this parameter and all its versions %1. To keep it, change its "
               u"expiration policy in AWS."_s.arg(
                   end ? u"at %1"_s.arg(QLatin1StringView(core::toTextTs(*end)))
                       : u"when it expires"_s);
    }
    return {};
}

/// Parameter Store's names for its types.
constexpr api::EnumNames<api::ValueType, 3> parameterTypeNames{
    {{api::ValueType::String, u"SecureString"},
     {api::ValueType::PlainString, u"String"},
     {api::ValueType::StringList, u"StringList"}}};

/// Treats a type that it doesn't know as encrypted.
api::ValueType parameterTypeIn(const std::optional<JsonNode> &parameter)
{
    return api::fromName(parameterTypeNames, textIn(parameter, u"Type"))
        .value_or(api::ValueType::String);
}

QString unencryptedNote(api::ValueType type)
{
    return u"This is a %1 parameter, so AWS stores its value unencrypted."_s.arg(
        api::toName(parameterTypeNames, type));
}

QString newParameterNote(const Target &target, const QString &kmsKey)
{
    if (target.unencryptedType)
        return unencryptedNote(*target.unencryptedType);
    if (kmsKey.isEmpty())
        return u"It's encrypted with the account's default KMS key, “alias/aws/ssm”."_s;
    return u"It's encrypted with the KMS key “%1”."_s.arg(kmsKey);
}

core::Failure parameterTooLarge(bool exists)
{
    if (!exists)
        return failure(ErrorCode::InvalidValue,
                       u"A new parameter can hold at most 4,096 bytes, because the agent uses the "
                       u"standard tier. Create an advanced parameter in AWS, then request the "
                       u"change again."_s);
    return failure(
        ErrorCode::InvalidValue,
        u"The parameter would exceed the standard tier's limit of 4,096 bytes. The agent never "
        u"upgrades parameters, because the advanced tier incurs charges and the upgrade can't "
        u"be undone. Upgrade the parameter in AWS, then request the change again."_s);
}

/// Describes the write that created version `number`, after the agent had read version `read`.
Settled parameterWriteOf(const QString &read, qint64 number, const QString &historyNote)
{
    Settled written = numberedWriteOf(read, number);
    QStringList notes{written.race.note};
    if (written.race.replaced)
        notes.append(u"Check whether that write also changed the KMS key or description."_s);
    notes.append(historyNote);
    written.race.note = notes.join(u' ').trimmed();
    return written;
}

} // namespace

ParameterProvider::ParameterProvider(ParameterSettings settings, crypto::RandomSource &random)
    : CloudProvider(parameterType, random), m_region(settings.aws.region),
      m_kmsKey(settings.kmsKey),
      m_aws({.name = u"ssm"_s, .target = "AmazonSSM"}, std::move(settings.aws))
{}

WriteStep<JsonDocument> ParameterProvider::call(aws::Call wanted)
{
    constexpr qsizetype maxValues = 100'000;
    // Large enough for a page of history with every byte JSON-escaped.
    wanted.maxResponseSize = qint64{4} * 1024 * 1024;
    auto response = m_aws.send(wanted);
    core::wipe(wanted.body);
    if (!response)
        return maybeWritten(
            failure(response.error().code,
                    u"AWS Parameter Store in %1: %2"_s.arg(m_region, response.error().message)));
    if (response->status != 200) {
        const auto refusal = awsRefusal(*response, {.service = AwsService::ParameterStore,
                                                    .operation = wanted.operation,
                                                    .region = m_region,
                                                    .now = QDateTime::currentDateTimeUtc()});
        core::wipe(response->body);
        return mayBeDone(response->status) ? maybeWritten(refusal) : notWritten(refusal);
    }
    auto document = JsonDocument::parseObject(response->body, maxValues);
    core::wipe(response->body);
    if (!document)
        return maybeWritten(awsInvalidResponse());
    return std::move(*document);
}

Result<JsonDocument> ParameterProvider::query(const QByteArray &operation, QByteArray body,
                                              const std::stop_token &stop)
{
    auto document = call({.operation = operation, .body = std::move(body), .stop = stop});
    if (!document)
        return failure(document.error());
    return std::move(*document);
}

Result<StoredSecret> ParameterProvider::fetch(const Target &target, const QString &version,
                                              const std::stop_token &stop)
{
    const auto response =
        query("GetParameter", getParameterBody(target.secretRef, version, true), stop);
    if (!response && response.error().code == ErrorCode::NotFound)
        return missingInCloud(target, u"in region "_s + m_region);
    if (!response)
        return failure(response);
    const auto parameter = objectIn(response->root(), u"Parameter");
    const auto value = parameter ? parameter->member(u"Value") : std::nullopt;
    if (!parameter || !value || !value->isString() || parameterVersionIn(*parameter) < 1)
        return awsInvalidResponse();
    const QString number = QString::number(parameterVersionIn(*parameter));
    if (!version.isEmpty() && number != version)
        return awsInvalidResponse();
    StoredSecret secret = cloudSecretOf(target, value->toSecret(), number);
    secret.times.createdAt = awsTimeIn(*parameter, u"LastModifiedDate");
    secret.stringType = parameterTypeIn(parameter);
    if (api::isUnencrypted(secret.stringType))
        secret.remark = unencryptedNote(secret.stringType);
    // Only parameters of type `text` can be changed. AWS validates other data types asynchronously,
    // and may discard a write that it has already confirmed.
    if (const QString dataType = textIn(parameter, u"DataType");
        !dataType.isEmpty() && dataType != "text"_L1)
        secret.whyReadOnly =
            u"Only parameters with the data type “text” can be changed, but this parameter's data "
            u"type is %1. Change the parameter directly in AWS."_s.arg(core::quoted(dataType));
    return secret;
}

Result<core::Timestamp> ParameterProvider::creationTimeOf(const QString &name,
                                                          const QString &version,
                                                          const std::stop_token &stop)
{
    const auto response = query("GetParameter", getParameterBody(name, version, false), stop);
    if (!response)
        return failure(response);
    const auto parameter = objectIn(response->root(), u"Parameter");
    const auto time = parameter ? awsTimeIn(*parameter, u"LastModifiedDate") : std::nullopt;
    if (!time)
        return awsInvalidResponse();
    return *time;
}

Result<StoredSecret> ParameterProvider::readNewest(const Target &target,
                                                   const std::stop_token &stop)
{
    auto secret = fetch(target, {}, stop);
    if (secret && !secret->exists)
        secret->remark = newParameterNote(target, m_kmsKey);
    return secret;
}

Result<StoredSecret> ParameterProvider::readVersion(const Target &target,
                                                    const EarlierVersion &version,
                                                    const std::stop_token &stop)
{
    for (const QString &text : {version.name, version.next}) {
        // Only accept version numbers, because AWS would treat anything else as a label.
        if (!text.isEmpty() &&
            (text.toLongLong() < 1 || QString::number(text.toLongLong()) != text))
            return failure(ErrorCode::InvalidValue,
                           u"The recorded version is not a Parameter Store version."_s);
    }
    auto earlier = version.name.isEmpty() ? Result<StoredSecret>(missingInCloud(target, {}))
                                          : fetch(target, version.name, stop);
    if (!earlier)
        return earlier;
    if (!version.name.isEmpty() && !earlier->exists)
        return parameterVersionGone(version.name);
    earlier->remark.clear();
    if (version.next.isEmpty())
        return earlier;
    const auto created = creationTimeOf(target.secretRef, version.next, stop);
    if (!created)
        return created.error().code == ErrorCode::NotFound ? parameterVersionGone(version.next)
                                                           : failure(created);
    const auto remark = checkUndoneVersion(version, *created, u"AWS"_s, u"account"_s);
    if (!remark)
        return failure(remark);
    earlier->remark = *remark;
    return earlier;
}

Result<ParameterProvider::Attributes>
ParameterProvider::latestInHistory(const QString &name, qint64 maxVersion,
                                   const std::stop_token &stop)
{
    Attributes latest;
    std::map<qint64, QStringList> labels;
    QString next;
    do {
        JsonWriter json;
        json.beginObject().field(u"Name", name).field(u"WithDecryption", false);
        json.field(u"MaxResults", parameterPageSize).fieldIfPresent(u"NextToken", next);
        const auto page = query("GetParameterHistory", json.endObject().take(), stop);
        if (!page)
            return page.error().code == ErrorCode::NotFound ? changedMeanwhile() : failure(page);
        for (const JsonNode &entry : elementsIn(page->root(), u"Parameters")) {
            const qint64 version = parameterVersionIn(entry);
            if (version > maxVersion)
                continue;
            labels[version] = parameterLabelsIn(entry);
            if (version <= latest.version)
                continue;
            latest = {.version = version,
                      .name = rootedNameIn(entry) == name ? textIn(entry, u"Name") : name,
                      .type = parameterTypeIn(entry),
                      .kmsKey = textIn(entry, u"KeyId"),
                      .isAdvanced = textIn(entry, u"Tier") == "Advanced"_L1,
                      .description = textIn(entry, u"Description"),
                      .allowedPattern = textIn(entry, u"AllowedPattern"),
                      .expiryNote = parameterExpiryNote(entry)};
        }
        next = textIn(page->root(), u"NextToken");
    } while (!next.isEmpty());
    // We must know the KMS key, because writing without it would switch the parameter to the
    // account's default key.
    if (!api::isUnencrypted(latest.type) && latest.kmsKey.isEmpty())
        return failure(ErrorCode::Unavailable,
                       u"Parameter Store didn't report which KMS key the parameter uses."_s);
    std::erase_if(labels, [](const auto &each) { return each.second.isEmpty(); });
    latest.labels = std::move(labels);
    return latest;
}

QString ParameterProvider::historyNoteOf(const Attributes &kept)
{
    return QString(kept.expiryNote + u' ' + parameterLabelNote(kept.labels)).trimmed();
}

QString ParameterProvider::lookUpHistoryNote(const QString &name, const QString &read,
                                             const std::stop_token &stop)
{
    if (read.isEmpty())
        return {};
    const auto attributes = retryProvider<Attributes>(
        random(), stop, [&] { return latestInHistory(name, read.toLongLong(), stop); });
    // The write has succeeded, so the job doesn't fail if the history is unavailable.
    if (!attributes)
        return u"The agent couldn't check whether the parameter has labels or an expiration "
               u"policy. Check them in AWS."_s;
    return historyNoteOf(*attributes);
}

Result<ParameterProvider::Attributes>
ParameterProvider::attributesToKeep(const Target &target, const StoredSecret &before,
                                    const std::stop_token &stop)
{
    // No second read is needed, because AWS refuses to create a parameter that exists.
    if (!before.exists)
        return Attributes{.name = target.secretRef,
                          .type = target.unencryptedType.value_or(api::ValueType::String),
                          .kmsKey = m_kmsKey};
    auto latest = latestInHistory(target.secretRef, std::numeric_limits<qint64>::max(), stop);
    if (!latest)
        return latest;
    // Reread the parameter last, to keep the window for a race short. Compare more than the version
    // number, because a recreated parameter starts at version 1 again.
    const auto now = readNewest(target, stop);
    if (!now)
        return failure(now);
    if (now->version != before.version || now->times.createdAt != before.times.createdAt ||
        !now->content.equals(before.content) || latest->version > before.version.toLongLong())
        return changedMeanwhile();
    if (latest->version < before.version.toLongLong())
        return failure(ErrorCode::Unavailable,
                       u"The parameter's history doesn't include its latest version yet."_s);
    return latest;
}

/// Builds the PutParameter body. Tags and policies are omitted, because AWS then keeps them.
QByteArray ParameterProvider::putBody(const Attributes &kept, const SecretBytes &value)
{
    JsonWriter json;
    json.beginObject().field(u"Name", kept.name).field(u"Overwrite", kept.version > 0);
    const bool isSecure = !api::isUnencrypted(kept.type);
    // Omit the type for existing unencrypted parameters, so that it stays as it is. Sending
    // `String` could remove encryption that another writer has just turned on.
    if (isSecure || kept.version == 0)
        json.field(u"Type", api::toName(parameterTypeNames, kept.type));
    if (isSecure)
        json.fieldIfPresent(u"KeyId", kept.kmsKey);
    // Always send the tier. Otherwise the account's default applies, and an upgrade can't be
    // reversed.
    json.field(u"Tier", kept.isAdvanced ? u"Advanced"_s : u"Standard"_s);
    json.fieldIfPresent(u"Description", kept.description);
    json.fieldIfPresent(u"AllowedPattern", kept.allowedPattern);
    return json.key(u"Value").utf8(viewOf(value)).endObject().take();
}

WriteStep<Settled> ParameterProvider::addVersion(const Target &target, const StoredSecret &before,
                                                 const SecretBytes &bytes,
                                                 const std::stop_token &stop)
{
    const auto kept = attributesToKeep(target, before, stop);
    if (!kept)
        return notWritten(failure(kept));
    if (!kept->isAdvanced && bytes.size() > standardTierBytes)
        return notWritten(parameterTooLarge(before.exists));
    if (!maySend(target))
        return notWritten(claimEnded());
    // Pass no stop token. If we aborted the call, the next claim might check for the write before
    // it reaches AWS.
    const auto response =
        call({.operation = "PutParameter", .body = putBody(*kept, bytes), .mustNotRepeat = true});
    if (!response)
        return WriteFailure(response.error());
    const qint64 number = parameterVersionIn(response->root());
    if (number < 1)
        return maybeWritten(awsInvalidResponse());
    Settled written = parameterWriteOf(before.version, number, historyNoteOf(*kept));
    // The write has succeeded, so the job doesn't fail if its time is unavailable.
    if (const auto created = creationTimeOf(target.secretRef, written.version, stop))
        written.times.createdAt = *created;
    return written;
}

Result<Settled> ParameterProvider::settle(const Target &target, const QString &version,
                                          const StoredSecret &now,
                                          const std::function<Holds(const StoredSecret &)> &holds,
                                          const std::stop_token &stop)
{
    const qint64 newest = now.shownVersion.toLongLong();
    // If the newest version is lower than the recorded one, the parameter was deleted, possibly
    // along with our write.
    bool isCertain = newest >= version.toLongLong();
    for (qint64 number = version.toLongLong() + 1; number <= newest; ++number) {
        const auto later = fetch(target, QString::number(number), stop);
        if (!later)
            return failure(later);
        if (!later->exists)
            return Settled{};
        const Holds found = holds(*later);
        if (found == Holds::Yes)
            return parameterWriteOf(version, number,
                                    lookUpHistoryNote(target.secretRef, version, stop));
        isCertain = isCertain && found == Holds::No;
    }
    return Settled{.outcome = isCertain ? WriteOutcome::NotWritten : WriteOutcome::Unknown};
}

Result<std::vector<ListedSecret>> ParameterProvider::list(const ListTarget &target,
                                                          const std::stop_token &stop)
{
    if (const auto known = checkOptionNames(parameterType, target.config); !known)
        return failure(known);
    const QString prefix = target.scope.value_or(QString());
    if (const QString error =
            api::validateNamePrefix({.providerType = parameterType, .text = prefix});
        !error.isEmpty())
        return failure(ErrorCode::InvalidValue, error);
    std::vector<ListedSecret> listed;
    QSet<QString> seen;
    QString next;
    // Follow the token even after an empty page, because more pages can follow.
    do {
        const auto page = retryProvider<JsonDocument>(
            random(), stop,
            [&] { return query("DescribeParameters", describeParametersBody(prefix, next), stop); },
            maxPageRetry);
        if (!page)
            return failure(page);
        const auto parameters = page->root().member(u"Parameters");
        if (!parameters || !parameters->isArray())
            return awsInvalidResponse();
        for (const JsonNode &parameter : parameters->elements()) {
            if (!parameter.isObject() || parameterVersionIn(parameter) < 1)
                return awsInvalidResponse();
            const QString name = rootedNameIn(parameter);
            if (!name.startsWith(prefix) || seen.contains(name))
                continue;
            seen.insert(name);
            if (!api::validateStoreName(parameterType, name).isEmpty()) {
                target.leaveOut(name, invalidName.toString());
                continue;
            }
            const auto modified = awsTimeIn(parameter, u"LastModifiedDate");
            const ListedSecret secret{.secretRef = name,
                                      .version = QString::number(parameterVersionIn(parameter)),
                                      .updatedAt = modified,
                                      .versionCreatedAt = modified};
            if (const auto added = addListed(listed, secret); !added)
                return failure(added);
        }
        next = textIn(page->root(), u"NextToken");
    } while (!next.isEmpty());
    return listed;
}

Result<void> ParameterProvider::probe(const std::stop_token &stop)
{
    // The parameter doesn't have to exist, because AWS checks the credentials first.
    const auto time = creationTimeOf(u"/secret-broker/probe"_s, {}, stop);
    const bool isAccepted = time || time.error().code == ErrorCode::NotFound ||
                            time.error().code == ErrorCode::Forbidden;
    return isAccepted ? Result<void>() : failure(time);
}

} // namespace sb::agent

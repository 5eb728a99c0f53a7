#include "agent/vault/vault_writing.h"

#include "agent/vault/vault_channel.h"
#include "shared/codec/json_writer.h"
#include "shared/core/timestamp_text.h"

#include <QJsonDocument>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::HttpResponse;
using codec::JsonWriter;
using core::ErrorCode;
using core::failure;
using core::SecretBytes;

namespace {

/// True if the check-and-set failed, which Vault only reports as status 400 with a message.
bool isLostCas(const HttpResponse &response)
{
    return response.status == 400 && response.text().contains("check-and-set");
}

} // namespace

QByteArray versioned(const StoredSecret &before, const SecretBytes &data)
{
    JsonWriter json;
    json.beginObject()
        .key(u"options")
        .beginObject()
        .field(u"cas", std::int64_t(before.version.toLongLong()))
        .endObject()
        .key(u"data")
        .raw(QByteArrayView(data.data(), static_cast<qsizetype>(data.size())))
        .endObject();
    return json.take();
}

VersionTimes versionTimesIn(const std::optional<SecretBytes> &metadata)
{
    if (!metadata)
        return {};
    const QJsonObject facts = QJsonDocument::fromJson(viewOf(*metadata).toByteArray()).object();
    return {.createdAt = core::timestampFromText(facts.value("created_time"_L1).toString())};
}

bool isNoPatch(int status)
{
    return status == 403 || status == 405 || status == 415 || status == 501;
}

WriteResult outcomeOf(const HttpResponse &response, const QString &mount)
{
    if (isLostCas(response))
        return notWritten(changedMeanwhile());
    // A 204 means that the mount is KV version 1, which has stored our body as a separate entry.
    if (response.status == 204)
        return maybeWritten(
            failure(ErrorCode::InvalidValue,
                    u"The mount “%1” is not a KV version 2 engine, so the values were stored in an "
                    u"entry under data/. Delete that entry."_s.arg(mount)));
    if (response.status != 200)
        return lostOrRefused(vaultRefusal(response));
    const auto metadata = memberJson(response.body, u"data"_s);
    const auto version = integerFrom(memberJson(metadata, u"version"_s));
    if (!version)
        return maybeWritten(vaultInvalidResponse());
    return Written{.version = QString::number(*version), .times = versionTimesIn(metadata)};
}

} // namespace sb::agent

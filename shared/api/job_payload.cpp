#include "shared/api/job_payload.h"

#include "shared/api/object_json.h"

#include <QJsonDocument>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

core::Result<codec::JsonDocument> payloadDocumentOf(const QJsonObject &json)
{
    const QByteArray text = QJsonDocument(json).toJson(QJsonDocument::Compact);
    // The object is already in memory, so it needs no limit. Each value takes at least one byte, so
    // the text's size is a limit that can't be exceeded.
    return codec::JsonDocument::parseObject(text, text.size());
}

} // namespace

QJsonObject toJson(const JobPayload &payload)
{
    codec::JsonWriter json;
    writeObject(json, payload);
    return QJsonDocument::fromJson(json.take()).object();
}

core::Result<JobPayload> jobPayloadFrom(const QJsonObject &json)
{
    const auto document = payloadDocumentOf(json);
    if (!document)
        return core::failure(document);
    codec::ObjectReader reader(document->root(), codec::Strictness::Lenient);
    JobPayload payload;
    readParts(reader, payload, fieldsOf<JobPayload>);
    // Reject an empty name, which would turn the inspection of one secret into a listing of all
    // secrets.
    if (payload.inspectedRef.isEmpty() && reader.text(u"secret_ref"))
        reader.fault(reader.pointerTo(u"secret_ref"), u"must not be empty"_s);
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return payload;
}

core::Result<UndonePatch> undonePatchFrom(const QJsonObject &json)
{
    const auto document = payloadDocumentOf(json);
    return document ? objectFrom<UndonePatch>(document->root()) : core::failure(document);
}

} // namespace sb::api

#include "server/requests/request_body.h"

#include "server/platform/http/refusal.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/claimed_identity.h"
#include "shared/api/object_json.h"
#include "shared/api/unknown_name.h"
#include "shared/core/base64_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonNode;
using codec::ObjectReader;
using http::orRefuse;
using services::Submission;
using services::SubmittedValue;

namespace {

/// Reads the project ID. An empty project, cluster name or environment is treated as absent.
void readProjectEnvironment(ObjectReader &reader, Submission &submission)
{
    for (std::optional<QString> *text : {&submission.clusterName, &submission.environment}) {
        if (*text && (*text)->isEmpty())
            text->reset();
    }
    const QString project = reader.text(u"project_id").value_or(QString());
    submission.projectId = core::uuidFromText(project);
    if (!submission.projectId && !project.isEmpty())
        reader.fault(reader.pointerTo(u"project_id"), u"must be a UUID"_s);
}

/// Reads `{"generate": {"length": 32, "alphabet": "…"}}`.
std::optional<api::GeneratedValue> generatedFrom(ObjectReader &outer, const JsonNode &node)
{
    ObjectReader reader(node);
    const auto wanted = reader.object(u"generate");
    api::GeneratedValue value;
    core::Result<void> read = reader.finish();
    if (wanted) {
        ObjectReader members(*wanted);
        api::readValue(members, u"length"_s, value.length);
        api::readValue(members, u"alphabet"_s, value.alphabet);
        if (read)
            read = members.finish();
    }
    if (!read)
        api::passOn(outer, read);
    return wanted ? std::optional(value) : std::nullopt;
}

/// True for exactly `{"flag": true}`.
bool isOnly(const JsonNode &node, const QString &flag)
{
    ObjectReader reader(node);
    bool isSet = false;
    api::readValue(reader, flag, isSet);
    return isSet && reader.finish();
}

/// Reads `{"ask": {"email": "…", "note": "…"}}`, where `"link": true` may replace the email
/// address. Returns nullopt for any other kind of object.
std::optional<api::ValueAsk> askFrom(ObjectReader &outer, const JsonNode &node)
{
    ObjectReader reader(node);
    const auto wanted = reader.object(u"ask");
    if (!wanted)
        return std::nullopt;
    api::ValueAsk ask;
    bool isLink = false;
    ObjectReader members(*wanted);
    api::readValue(members, u"email"_s, ask.email);
    api::readValue(members, u"link"_s, isLink);
    api::readValue(members, u"note"_s, ask.note);
    // Require an explicit `link`, so that an address that a script accidentally left empty doesn't
    // create a link.
    if (isLink != ask.email.isEmpty())
        members.fault(node.pointer(), u"must specify either “email” or “link”"_s);
    for (const core::Result<void> &read : {reader.finish(), members.finish()}) {
        if (!read)
            api::passOn(outer, read);
    }
    return ask;
}

/// Reads `{"value": "587", "type": "number", "copy_of": "…"}`. A copy may omit the type.
SubmittedValue typedValueFrom(ObjectReader &outer, const QString &name, const JsonNode &node)
{
    ObjectReader reader(node);
    SubmittedValue typed{.keyName = name, .pointer = node.pointer()};
    reader.ignore({u"value"});
    if (const JsonNode value = node.member(u"value").value(); value.isString())
        typed.value = value.toSecret();
    else
        reader.fault(value.pointer(), uR"(must be a string, such as "587" for the number 587)"_s);
    typed.originalId = reader.uuid(u"copy_of");
    const auto type = reader.text(u"type");
    typed.type = api::fromName<api::ValueType>(type.value_or(QString()));
    if (!typed.type && (type || !typed.originalId))
        reader.fault(reader.pointerTo(u"type"),
                     u"must be "_s + core::alternatives(api::allNames<api::ValueType>()));
    if (const core::Result<void> read = reader.finish(); !read)
        api::passOn(outer, read);
    return typed;
}

/// Reads an object that was sent in place of a value. `rule` is the error for an unrecognized
/// object.
SubmittedValue valueFromObject(ObjectReader &reader, const QString &name, const JsonNode &node,
                               const QString &rule)
{
    if (node.member(u"value"))
        return typedValueFrom(reader, name, node);
    if (node.member(u"remove")) {
        if (!isOnly(node, u"remove"_s))
            reader.fault(node.pointer(), uR"(must be exactly {"remove": true})"_s);
        return {.keyName = name, .isRemoved = true, .pointer = node.pointer()};
    }
    if (isOnly(node, u"keep"_s))
        return {.keyName = name, .isKept = true, .pointer = node.pointer()};
    if (const auto ask = askFrom(reader, node))
        return {.keyName = name, .ask = ask, .pointer = node.pointer()};
    const auto generate = generatedFrom(reader, node);
    if (!generate)
        reader.fault(node.pointer(), rule);
    return {.keyName = name, .generate = generate, .pointer = node.pointer()};
}

/// Reads `key_values` and `key_values_b64`. The secret values never pass through QString.
void readValues(ObjectReader &reader, Submission &submission)
{
    const auto each = [&](const std::optional<JsonNode> &object, const QString &rule,
                          auto &&valueOf) {
        if (!object)
            return;
        for (const auto &[name, node] : object->members()) {
            if (node.isObject()) {
                submission.values.push_back(valueFromObject(reader, name, node, rule));
                continue;
            }
            std::optional<core::SecretBytes> value = node.isString() ? valueOf(node) : std::nullopt;
            if (!value) {
                reader.fault(node.pointer(), rule);
                continue;
            }
            SubmittedValue &submitted = submission.values.emplace_back();
            submitted.keyName = name;
            submitted.value = std::move(*value);
            submitted.pointer = node.pointer();
        }
    };
    each(reader.object(u"key_values"),
         u"must be a string, or an object with “value”, “generate” or “remove”"_s,
         [](const JsonNode &node) { return std::optional(node.toSecret()); });
    each(reader.object(u"key_values_b64"), u"must be a base64-encoded string"_s,
         [](const JsonNode &node) { return core::bytesFromBase64(node.utf8()); });
}

/// Finishes reading a body that may name its requester.
void finishSubmission(const http::Request &request, ObjectReader &reader)
{
    const auto requester = reader.text(u"requester_id");
    for (const QStringView name : {QStringView(u"set_size"), QStringView(u"set_id")}) {
        if (reader.has(name))
            reader.fault(reader.pointerTo(name),
                         u"Requests can no longer be added to a set one at a time. Submit the "
                         u"whole set with POST /api/v1/request-sets."_s);
        reader.ignore({name});
    }
    orRefuse(reader.finish());
    orRefuse(
        checkClaimedIdentity(request.call.actor, requester, reader.pointerTo(u"requester_id")));
}

template <typename ReadMore>
Submission readSubmission(const http::Request &request, const JsonNode &body,
                          const ReadMore &readMore)
{
    ObjectReader reader(body);
    auto submission = api::newFieldsFrom<Submission>(reader);
    readProjectEnvironment(reader, submission);
    if (submission.accessSeconds == 0)
        submission.accessSeconds.reset();
    readMore(reader, submission);
    finishSubmission(request, reader);
    if (!submission.type.isKnown())
        http::refuse(core::ErrorCode::InvalidValue,
                     api::unknownName<api::RequestType>(u"type", submission.type.text()),
                     u"/type"_s);
    return submission;
}

Submission readOfType(const http::Request &request, const JsonNode &body, domain::RequestType type)
{
    return readSubmission(request, body, [&](ObjectReader &reader, Submission &submission) {
        submission.type = type;
        if (type == domain::RequestType::Patch) {
            readValues(reader, submission);
            api::readValue(reader, u"deletes_secret"_s, submission.deletesSecret);
            api::readValue(reader, u"check_values"_s, submission.refusesProblems);
        } else {
            api::readValue(reader, u"target_keys"_s, submission.targetKeys);
        }
    });
}

Submission readUndo(const http::Request &request, ObjectReader &reader)
{
    Submission wanted;
    api::readValue(reader, u"justification"_s, wanted.justification);
    api::readValue(reader, u"not_before"_s, wanted.notBefore);
    api::readValue(reader, u"corrects_id"_s, wanted.correctsId);
    wanted.overwriteNewer = reader.boolean(u"overwrite_newer");
    finishSubmission(request, reader);
    return wanted;
}

Submission readSetMember(const http::Request &request, const JsonNode &body, const QString &type)
{
    if (type == "undo"_L1) {
        ObjectReader reader(body);
        const QUuid undoesId = reader.requiredUuid(u"undoes_id");
        Submission undo = readUndo(request, reader);
        undo.undoesId = undoesId;
        return undo;
    }
    Submission member = readOfType(request, body, api::fromName<api::RequestType>(type).value());
    // Services point into the member's own body, as they do for a single request.
    for (SubmittedValue &value : member.values)
        value.pointer.remove(0, body.pointer().size());
    return member;
}

} // namespace

Submission submissionFrom(const http::Request &request, domain::RequestType type)
{
    const auto body = orRefuse(request.jsonObject());
    return readOfType(request, body.root(), type);
}

Submission undoFrom(const http::Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    return readUndo(request, reader);
}

std::vector<Submission> setMembersFrom(const http::Request &request, int minSize)
{
    static const QStringList types{u"patch"_s, u"read"_s, u"undo"_s};

    auto body = orRefuse(request.jsonObject());
    body.expect(nullptr);
    ObjectReader reader(body.root());
    const QString type = reader.requiredText(u"type");
    reader.require(u"requests");
    const auto list = reader.array(u"requests");
    orRefuse(reader.finish());
    if (!types.contains(type))
        http::refuse(core::ErrorCode::InvalidValue, core::unknownWord(u"type", type, types),
                     u"/type"_s);
    const std::vector<JsonNode> bodies = list.value().elements();
    if (const auto other = std::ranges::find_if_not(bodies, &JsonNode::isObject);
        other != bodies.end())
        http::refuse(core::ErrorCode::InvalidField, u"must be an object"_s, other->pointer());
    if (std::ssize(bodies) < minSize || std::ssize(bodies) > api::maxSetSize)
        http::refuse(
            core::ErrorCode::InvalidValue,
            u"A set must have %1 to %2 requests."_s.arg(api::minSetSize).arg(api::maxSetSize),
            u"/requests"_s);
    std::vector<Submission> members;
    members.reserve(bodies.size());
    for (const JsonNode &member : bodies)
        members.push_back(readSetMember(request, member, type));
    orRefuse(checkBodySchema(request, body));
    return members;
}

Submission signedSubmissionFrom(const http::Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    Submission sent;
    sent.order = reader.requiredText(u"order");
    sent.signatures = {reader.requiredText(u"signature").trimmed() + u'\n'};
    if (const auto values = reader.object(u"sealed_values")) {
        for (const auto &[name, node] : values->members()) {
            auto value = node.isString() ? core::bytesFromBase64(node.utf8()) : std::nullopt;
            if (value)
                sent.values.push_back(
                    {.keyName = name, .value = std::move(*value), .pointer = node.pointer()});
            else
                reader.fault(node.pointer(), u"must be a base64-encoded string"_s);
        }
    }
    sent.clusterName = reader.text(u"cluster_name");
    sent.correctsId = reader.uuid(u"corrects_id");
    sent.undoesId = reader.uuid(u"undoes_id");
    sent.dueAt = reader.time(u"due_at");
    sent.environment = reader.text(u"environment");
    readProjectEnvironment(reader, sent);
    orRefuse(reader.finish());
    return sent;
}

Submission simulationFrom(const http::Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    return readSubmission(request, body.root(), [](ObjectReader &reader, Submission &submission) {
        api::readValue(reader, u"type"_s, submission.type);
        api::readValue(reader, u"target_keys"_s, submission.targetKeys);
    });
}

} // namespace sb::handlers

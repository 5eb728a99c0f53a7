#include "shared/client/request_api.h"

#include "shared/client/secret_member.h"
#include "shared/client/typed_method.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <ranges>

#include <QStringDecoder>

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

using codec::JsonWriter;
namespace names = contract::query_names;

namespace {

Query queryOf(const RequestFilter &filter)
{
    return filters({{names::status, filter.status},
                    {names::type, filter.type},
                    {names::requesterId, filter.requesterId},
                    {names::projectId, filter.projectId},
                    {names::environment, filter.environment},
                    {names::mayDecide, filter.mayDecide ? u"true"_s : QString()},
                    {names::runningAccess, filter.runningAccess ? u"true"_s : QString()},
                    {names::withReviews, filter.withReviews ? u"true"_s : QString()},
                    {names::toReview, filter.toReview ? u"true"_s : QString()},
                    {names::secretId, filter.secretId},
                    {names::setId, filter.setId},
                    {names::open, filter.isOpen ? u"true"_s : QString()},
                    {names::decidedByMe, filter.decidedByMe ? u"true"_s : QString()},
                    {names::mayUseEmergency, filter.mayUseEmergency ? u"true"_s : QString()},
                    {names::search, filter.search},
                    {names::since, textOf(filter.since)},
                    {names::until, textOf(filter.until)},
                    {names::withSummary, filter.withSummary ? u"true"_s : QString()},
                    {names::foldSets, filter.foldsSets ? u"true"_s : QString()}});
}

/// True if JSON can carry the value as a string: UTF-8 without U+0000. Other values are sent in
/// base64.
bool isText(const core::SecretBytes &value)
{
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    QString text = decoder(viewOf(value));
    const bool fits = !decoder.hasError() && !text.contains(QChar(0));
    core::wipe(text);
    return fits;
}

void writeGenerated(JsonWriter &json, const api::GeneratedValue &wanted)
{
    json.beginObject()
        .key(u"generate")
        .beginObject()
        .field(u"length", wanted.length)
        .fieldIfPresent(u"alphabet", wanted.alphabet)
        .endObject()
        .endObject();
}

void writeAsk(JsonWriter &json, const api::ValueAsk &ask)
{
    json.beginObject().key(u"ask").beginObject();
    if (ask.email.isEmpty())
        json.field(u"link", true);
    json.fieldIfPresent(u"email", ask.email).fieldIfPresent(u"note", ask.note);
    json.endObject().endObject();
}

void writeTyped(JsonWriter &json, const PatchValue &value)
{
    json.beginObject().key(u"value").utf8(viewOf(value.value));
    if (value.type)
        json.field(u"type", api::toName(*value.type));
    if (value.originalId)
        json.field(u"copy_of", core::toText(*value.originalId));
    json.endObject();
}

ApiCall entryCall(const QUuid &id, const QString &keyName, const core::SecretBytes &value,
                  const KeyText &key)
{
    JsonWriter json;
    json.beginObject().field(u"key_name", keyName).base64(u"value_b64", viewOf(value)).endObject();
    return creation(contract::pathOf(routes::requestValues, id), key, json.take());
}

auto postWithoutBody(const char *route)
{
    return [route](const QUuid &id, const KeyText &key) {
        return creation(contract::pathOf(route, id), key, {});
    };
}

/// This call needs no Idempotency-Key, because repeating it just replaces the link that was lost.
ApiCall linkCall(const QUuid &id, const QString &keyName)
{
    return {.method = "POST",
            .path = contract::pathOf(routes::requestLinks, id),
            .body = api::creationBody(api::ValueLink{.keyName = keyName})};
}

core::Result<NewLink> newLinkFrom(const codec::JsonNode &node)
{
    auto link = api::objectFrom<api::ValueLink>(node);
    if (!link)
        return core::failure(link);
    auto url = secretMember(node, u"url");
    if (!url)
        return core::failure(url);
    return NewLink{.link = std::move(*link), .url = std::move(url.value())};
}

void writeValues(JsonWriter &json, const std::vector<PatchValue> &values)
{
    bool hasBinary = false;
    json.key(u"key_values").beginObject();
    for (const PatchValue &value : values) {
        if (value.generate)
            writeGenerated(json.key(value.keyName), *value.generate);
        else if (value.ask)
            writeAsk(json.key(value.keyName), *value.ask);
        else if (value.isKept)
            json.key(value.keyName).beginObject().field(u"keep", true).endObject();
        else if (value.isRemoved)
            json.key(value.keyName).beginObject().field(u"remove", true).endObject();
        // Binary data can only be a string, so it needs no type.
        else if (!isText(value.value))
            hasBinary = true;
        else if (value.type || value.originalId)
            writeTyped(json.key(value.keyName), value);
        else
            json.key(value.keyName).utf8(viewOf(value.value));
    }
    json.endObject();
    if (!hasBinary)
        return;
    json.key(u"key_values_b64").beginObject();
    for (const PatchValue &value : values) {
        if (!value.generate && !value.ask && !isText(value.value))
            json.base64(value.keyName, viewOf(value.value));
    }
    json.endObject();
}

ApiCall patchCall(const RequestDraft &draft, const std::vector<PatchValue> &values,
                  const KeyText &key)
{
    JsonWriter json;
    json.beginObject();
    writeDraft(json, draft);
    writeValues(json, values);
    json.endObject();
    return creation(contract::pathOf(routes::requests), key, json.take());
}

ApiCall patchCheckCall(const RequestDraft &draft, const QStringList &keys)
{
    JsonWriter json;
    json.beginObject();
    writeDraft(json, draft);
    json.key(u"key_values").beginObject();
    for (const QString &key : keys)
        json.field(key, u""_s);
    json.endObject().endObject();
    return {.method = "POST", .path = contract::pathOf(routes::requestsCheck), .body = json.take()};
}

ApiCall secretDeleteCall(const RequestDraft &draft, const KeyText &key)
{
    JsonWriter json;
    json.beginObject();
    writeDraft(json, draft);
    json.field(u"deletes_secret", true).endObject();
    return creation(contract::pathOf(routes::requests), key, json.take());
}

ApiCall readCall(const RequestDraft &draft, const QStringList &keys, const KeyText &key)
{
    JsonWriter json;
    json.beginObject();
    writeDraft(json, draft);
    json.field(u"target_keys", keys).endObject();
    return creation(contract::pathOf(routes::requestsRead), key, json.take());
}

void writeUndo(JsonWriter &json, const UndoDraft &draft)
{
    json.field(u"justification", draft.justification);
    if (draft.notBefore)
        json.field(u"not_before", *draft.notBefore, codec::TimeFormat::Tn);
    if (draft.correctsId)
        json.field(u"corrects_id", *draft.correctsId);
    if (draft.overwriteNewer.has_value())
        json.field(u"overwrite_newer", *draft.overwriteNewer);
}

ApiCall changesCall(const QString &filter, const QString &id)
{
    return {.path = contract::pathOf(routes::changes) + queryText({{filter, id}})};
}

ApiCall undoCall(const QUuid &id, const UndoDraft &draft, const KeyText &key)
{
    JsonWriter json;
    writeUndo(json.beginObject(), draft);
    return creation(contract::pathOf(routes::requestUndo, id), key, json.endObject().take());
}

QByteArray setBody(const SetDraft &set)
{
    static const QMap<SetType, QString> typeNames{
        {SetType::Patch, u"patch"_s}, {SetType::Read, u"read"_s}, {SetType::Undo, u"undo"_s}};
    JsonWriter json;
    json.beginObject().field(u"type", typeNames.value(set.type)).key(u"requests").beginArray();
    for (const auto &[draft, values, keys] : set.members) {
        json.beginObject();
        if (set.type == SetType::Undo) {
            json.field(u"undoes_id", draft.undoesId.value());
            writeUndo(json, {.justification = draft.justification,
                             .notBefore = draft.notBefore,
                             .overwriteNewer = draft.overwriteNewer});
        } else {
            writeDraft(json, draft);
        }
        if (set.type == SetType::Patch)
            writeValues(json, values);
        if (set.type == SetType::Read)
            json.field(u"target_keys", keys);
        json.endObject();
    }
    return json.endArray().endObject().take();
}

core::Result<SetCheck> setCheckFrom(const codec::JsonNode &node)
{
    const auto members = node.member(u"members");
    if (!members || !members->isArray())
        return core::failure(core::ErrorCode::InvalidValue, u"must be an array"_s, u"/members"_s);
    SetCheck check;
    for (const codec::JsonNode &element : members->elements()) {
        codec::ObjectReader reader(element, codec::Strictness::Lenient);
        MemberCheck &member = check.members.emplace_back();
        api::readValue(reader, u"preview"_s, member.preview);
        api::readValue(reader, u"undo_preview"_s, member.undoPreview);
        api::readValue(reader, u"plain_keys"_s, member.plainKeys);
        api::readValue(reader, u"plain_text"_s, member.plainText);
        if (const auto problem = reader.object(u"problem"))
            member.refusal = refusalOf(*problem);
        if (const auto read = reader.finish(); !read)
            return core::failure(read);
    }
    return check;
}

ApiCall signedCall(const SignedDraft &draft, const KeyText &key)
{
    JsonWriter json;
    json.beginObject().field(u"order", draft.order).field(u"signature", draft.signature);
    json.key(u"sealed_values").beginObject();
    for (auto value = draft.sealedValues.begin(); value != draft.sealedValues.end(); ++value)
        json.base64(value.key(), *value);
    json.endObject();
    const RequestDraft &rest = draft.rest;
    json.fieldIfPresent(u"cluster_name", rest.clusterName.value_or(QString()))
        .fieldIfPresent(u"project_id", rest.project)
        .fieldIfPresent(u"environment", rest.environment.value_or(QString()));
    if (rest.dueAt)
        json.field(u"due_at", *rest.dueAt, codec::TimeFormat::Tn);
    if (rest.correctsId)
        json.field(u"corrects_id", *rest.correctsId);
    if (rest.undoesId)
        json.field(u"undoes_id", *rest.undoesId);
    return creation(contract::pathOf(routes::requestsSigned), key, json.endObject().take());
}

ApiCall callForApprovers(const QUuid &id)
{
    return {.path = contract::pathOf(routes::request, id),
            .headers = {{"Prefer"_ba, "approvers"_ba}}};
}

/// Builds a call about a request whose body consists of one string member.
auto callWithText(const char *route, QStringView member)
{
    return [=](const QUuid &id, const QString &text, const KeyText &key) {
        JsonWriter json;
        json.beginObject().field(member, text).endObject();
        return creation(contract::pathOf(route, id), key, json.take());
    };
}

} // namespace

bool isUnseenUpdate(const ApiError &error)
{
    return error.error.code == core::ErrorCode::PreconditionFailed &&
           std::ranges::contains(error.error.details, u"/seen"_s, &core::ErrorDetail::pointer);
}

std::optional<std::size_t> refusedMemberOf(const ApiError &error)
{
    for (const core::ErrorDetail &detail : error.error.details) {
        bool isIndex = false;
        const std::size_t index = detail.pointer.section(u'/', 2, 2).toUInt(&isIndex);
        if (isIndex && detail.pointer.startsWith(u"/requests/"))
            return index;
    }
    return std::nullopt;
}

RequestApi::RequestApi(const BrokerClient &broker)
    : list(broker,
           [](const RequestFilter &filter, const PageRequest &page) {
               return pageOf(contract::pathOf(routes::requests), page, queryOf(filter));
           }),
      overview(
          broker,
          [](int days, const QString &timeZone) {
              const Query query{{names::days, QString::number(days)}, {names::timeZone, timeZone}};
              return ApiCall{.path = contract::pathOf(routes::overview) + queryText(query)};
          }),
      get(broker, callAt(routes::request)), getWithApprovers(broker, callForApprovers),
      explain(broker, callAt(routes::requestExplain)), wraps(broker, callAt(routes::requestWraps)),
      preview(broker,
              [](const api::RequestDraft &draft) {
                  return ApiCall{.method = "POST",
                                 .path = contract::pathOf(routes::requestsPreview),
                                 .body = api::creationBody(draft)};
              }),
      submitPatch(broker, patchCall), checkPatch(broker, patchCheckCall),
      submitDelete(broker, secretDeleteCall), submitRead(broker, readCall),
      submitSigned(broker, signedCall),
      checkSet(
          broker,
          [](const SetDraft &set) {
              return ApiCall{.method = "POST",
                             .path = contract::pathOf(routes::requestSetsCheck),
                             .body = setBody(set)};
          },
          setCheckFrom),
      submitSet(broker,
                [](const SetDraft &set, const KeyText &key) {
                    return creation(contract::pathOf(routes::requestSets), key, setBody(set));
                }),
      previewDecision(broker,
                      [](const api::DecisionPreviewInput &input) {
                          return ApiCall{.method = "POST",
                                         .path = contract::pathOf(routes::decisionsPreview),
                                         .body = api::creationBody(input)};
                      }),
      decide(broker, creationAt(routes::decisions)),
      revealAgain(broker,
                  [](const QUuid &id, const QStringList &keys, const KeyText &key) {
                      JsonWriter json;
                      json.beginObject().field(u"target_keys", keys).endObject();
                      return creation(contract::pathOf(routes::requestRevealAgain, id), key,
                                      json.take());
                  }),
      endAccess(broker, postWithoutBody(routes::requestEndAccess)),
      confirmRemoval(broker,
                     [](const QUuid &id, const QStringList &usernames, const QString &reason,
                        const KeyText &key) {
                         JsonWriter json;
                         json.beginObject()
                             .field(u"usernames", usernames)
                             .field(u"reason", reason)
                             .endObject();
                         return creation(contract::pathOf(routes::requestConfirmRemoval, id), key,
                                         json.take());
                     }),
      comments(broker, callAt(routes::requestComments)),
      comment(broker,
              [](const QUuid &id, const QString &text, const KeyText &key) {
                  return creation(contract::pathOf(routes::requestComments, id), key,
                                  api::creationBody(api::Comment{.text = text}));
              }),
      changesById(broker, [](const QString &id) { return changesCall(names::idPrefix, id); }),
      changesOfSet(broker,
                   [](const QUuid &id) { return changesCall(names::setId, core::toText(id)); }),
      previewUndo(broker, callAt(routes::requestUndo)), undo(broker, undoCall),
      remind(broker, postWithoutBody(routes::requestRemind)),
      callEmergency(broker, postWithoutBody(routes::requestCallEmergency)),
      wantedValues(broker, callAt(routes::wantedValues)), enterValue(broker, entryCall),
      decline(broker, callWithText(routes::requestDecline, u"reason")),
      createLink(broker, linkCall, newLinkFrom), m_broker(broker)
{}

void RequestApi::timeline(const QUuid &id, QObject *context,
                          ResponseCallback<Page<api::TimelineEvent>> callback) const
{
    fetchRestOfTimeline(id, {}, context, std::move(callback));
}

void RequestApi::fetchRestOfTimeline(const QUuid &id, Page<api::TimelineEvent> soFar,
                                     QObject *context,
                                     ResponseCallback<Page<api::TimelineEvent>> callback) const
{
    const ApiCall call = pageOf(contract::pathOf(routes::requestTimeline, id),
                                {.limit = 1000, .cursor = soFar.nextCursor});
    auto take = [this, id, context, soFar = std::move(soFar),
                 callback = std::move(callback)](ApiResult<Page<api::TimelineEvent>> page) mutable {
        if (!page)
            return callback(std::move(page));
        soFar.items.append_range(page->items | std::views::as_rvalue);
        soFar.nextCursor = page->nextCursor;
        if (soFar.nextCursor.isEmpty())
            return callback(std::move(soFar));
        fetchRestOfTimeline(id, std::move(soFar), context, std::move(callback));
    };
    m_broker.exchange(call, context, converted<Page<api::TimelineEvent>>(std::move(take)));
}

} // namespace sb::client

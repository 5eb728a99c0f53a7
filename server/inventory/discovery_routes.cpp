// Routes through which agents report their inventory (docs/agent-protocol.md).
#include "server/agents/agent_calls.h"
#include "server/agents/claim_header.h"
#include "server/inventory/discovery_limits.h"
#include "server/inventory/routes.h"
#include "server/inventory/secret_reports.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/routes.h"
#include "shared/api/provider_types.h"
#include "shared/codec/file_text.h"
#include "shared/codec/json_writer.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonNode;
using codec::ObjectReader;
using codec::Strictness;

namespace {

// Limits in UTF-8 bytes. The three columns share a unique index, so their sum must stay below
// PostgreSQL's limit for an index row (2,704 bytes).
constexpr qsizetype maxClusterLength = 253;
constexpr qsizetype maxProviderTypeLength = 64;
constexpr qsizetype maxRefLength = 1024;
/// Each item needs about 550 bytes of memory, however small it is.
constexpr qsizetype maxItems = 200'000;
/// The options are stored again for each item and for each folder in `listed_only`. This limits the
/// total size of those copies.
constexpr qsizetype maxCopiedOptionBytes = qsizetype{32} * 1024 * 1024;
/// Enough for 50,000 secrets with 40 JSON values each. The parsed document stays below 100 MiB.
constexpr qsizetype maxValues = 2'000'000;

bool isName(const QString &text, qsizetype longest)
{
    return !text.trimmed().isEmpty() && text.toUtf8().size() <= longest &&
           !domain::containsControlCharacter(text);
}

QString nameRule(qsizetype longest)
{
    return u"must be 1 to %1 bytes, with no control characters"_s.arg(longest);
}

QString nameFrom(ObjectReader &reader, QStringView member, qsizetype longest)
{
    const QString name = reader.requiredText(member);
    if (!name.isNull() && !isName(name, longest))
        reader.fault(reader.pointerTo(member), nameRule(longest));
    return name;
}

/// Returns the elements of the array `member`. If there are more than `maxCount`, records an error
/// and returns none.
std::vector<JsonNode> elementsFrom(ObjectReader &reader, QStringView member, qsizetype maxCount)
{
    const auto list = reader.array(member);
    auto elements = list ? list->elements() : std::vector<JsonNode>();
    if (std::ssize(elements) <= maxCount)
        return elements;
    reader.fault(reader.pointerTo(member), u"must have at most %1 entries"_s.arg(maxCount));
    return {};
}

QStringList placesFrom(ObjectReader &reader, QStringView member, qsizetype maxCount)
{
    if (elementsFrom(reader, member, maxCount).empty())
        return {};
    QStringList refs = reader.textList(member).value_or(QStringList());
    if (!std::ranges::all_of(refs, [](const QString &ref) { return isName(ref, maxRefLength); }))
        reader.fault(reader.pointerTo(member), nameRule(maxRefLength));
    refs.removeDuplicates();
    return refs;
}

/// Copies an object's string members, and passes all other values to `onOther`. To save memory, it
/// stops copying once the result exceeds the size limit for labels. The result is then still too
/// large, so later checks reject it.
template <typename OnOther> QJsonObject textsFrom(const JsonNode &object, const OnOther &onOther)
{
    QJsonObject texts;
    qsizetype bytes = 0;
    for (const auto &[name, node] : object.sortedMembers()) {
        if (!node.isString()) {
            onOther(node);
        } else if (bytes <= domain::maxLabelBytes) {
            const std::string_view text = node.utf8().substr(0, domain::maxLabelBytes + 1);
            bytes += name.size() + std::ssize(text);
            texts.insert(name, codec::textFromUtf8(text));
        }
    }
    return texts;
}

QJsonObject labelsFrom(ObjectReader &reader)
{
    const auto object = reader.object(u"labels");
    if (!object)
        return {};
    return textsFrom(*object, [&](const JsonNode &node) {
        if (!node.isNull())
            reader.fault(node.pointer(), u"must be a string"_s);
    });
}

/// Reads the provider options. Only members that could be options are copied, because copying
/// everything could take 500 MiB.
QJsonObject optionsFrom(ObjectReader &reader, const QString &providerType)
{
    const auto object = reader.object(u"provider_config");
    if (!object)
        return {};
    QJsonObject sent;
    for (const api::ProviderOption &option : api::providerOptions(providerType)) {
        const auto node = object->member(option.name);
        if (node && node->isString()) {
            sent.insert(option.name, node->toText());
        } else if (node && node->isObject()) {
            bool hasOnlyTexts = true;
            const QJsonObject texts =
                textsFrom(*node, [&](const JsonNode &) { hasOnlyTexts = false; });
            if (hasOnlyTexts)
                sent.insert(option.name, texts);
        }
    }
    QJsonObject options = domain::knownProviderConfig(providerType, sent);
    for (const auto &fault : domain::validateOptionSizes(options, object->pointer()))
        reader.fault(fault.pointer, fault.detail);
    return options;
}

domain::SecretSighting sightingFrom(const JsonNode &node)
{
    ObjectReader reader(node, Strictness::Lenient);
    domain::SecretSighting sighting;
    sighting.secretRef = nameFrom(reader, u"secret_ref", maxRefLength);
    sighting.labels = labelsFrom(reader);
    sighting.version = domain::storedVersion(reader.text(u"version").value_or(QString()));
    sighting.checksum = domain::storedVersion(reader.text(u"checksum").value_or(QString()));
    sighting.createdAtSource = reader.time(u"created_at_source");
    sighting.updatedAtSource = reader.time(u"updated_at_source");
    sighting.expiresAtSource = reader.time(u"expires_at_source");
    sighting.versionCreatedAt = reader.time(u"version_created_at");
    sighting.isUnreadable = reader.boolean(u"unreadable").value_or(false);
    orRefuse(reader.finish());
    return sighting;
}

domain::DiscoveryReport reportFrom(const JsonNode &root)
{
    ObjectReader reader(root, Strictness::Lenient);
    domain::DiscoveryReport report;
    report.clusterName = reader.text(u"cluster_name").value_or(QString());
    reader.require(u"cluster_name");
    if (!report.clusterName.isEmpty() && !isName(report.clusterName, maxClusterLength))
        reader.fault(reader.pointerTo(u"cluster_name"), nameRule(maxClusterLength));
    report.providerType = nameFrom(reader, u"provider_type", maxProviderTypeLength);
    report.providerConfig = optionsFrom(reader, report.providerType);
    const auto items = elementsFrom(reader, u"items", maxItems);
    report.notListed = placesFrom(reader, u"not_listed", domain::maxNotListed);
    const QStringList folders = placesFrom(reader, u"listed_only", domain::maxListedFolders);
    if (reader.has(u"listed_only"))
        report.listedOnly = folders;
    const qsizetype optionBytes =
        QJsonDocument(report.providerConfig).toJson(QJsonDocument::Compact).size();
    if (optionBytes * (std::ssize(items) + folders.size()) > maxCopiedOptionBytes)
        reader.fault(reader.pointerTo(u"provider_config"),
                     u"must be at most 32 MiB when repeated for each item and folder in a post"_s);
    orRefuse(reader.finish());
    orRefuse(domain::checkPlaceTotals(folders, report.notListed));
    for (const JsonNode &item : items)
        report.items.push_back(sightingFrom(item));
    return report;
}

} // namespace

void addDiscoveryRoutes(Routes &routes, const services::UnitOfWork &unitOfWork)
{
    Route bulk = agentWork;
    // An agent reports its whole inventory in one call: about 50,000 secrets in 32 MiB.
    bulk.bodyLimit = 32 * 1024 * 1024;
    routes.post(paths::agentSecretsBulk, bulk, [&](const Request &request) {
        const auto body = orRefuse(codec::JsonDocument::parseObject(request.body, maxValues));
        auto report = reportFrom(body.root());
        orRefuse(checkBodySchema(request, body));
        const auto ids = orRefuse(services::takeListing(unitOfWork, request.call, std::move(report),
                                                        orRefuse(claimIdOf(request))));
        codec::JsonWriter json;
        json.beginObject().key(u"upserted_ids");
        if (ids.empty()) {
            json.null();
        } else {
            json.beginArray();
            for (const QUuid &id : ids)
                json.text(id.toString(QUuid::WithoutBraces));
            json.endArray();
        }
        json.field(u"count", static_cast<std::int64_t>(ids.size())).endObject();
        return Response::json(json.take());
    });
}

} // namespace sb::handlers

// Inventory reports of agents (docs/agent-protocol.md).
#include "server/agents/agent_calls.h"
#include "server/agents/claim_header.h"
#include "server/inventory/routes.h"
#include "server/inventory/secret_reports.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"

#include <algorithm>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonNode;
using codec::ObjectReader;
using codec::Strictness;

namespace {

// Limits in bytes of UTF-8. The three columns share a unique index, so their sum must stay below
// PostgreSQL's limit for an index row (2,704 bytes).
constexpr qsizetype maxClusterLength = 253;
constexpr qsizetype maxProviderTypeLength = 64;
constexpr qsizetype maxRefLength = 1024;
/// For a secret's version and checksum, in bytes.
constexpr qsizetype maxVersionLength = 1024;
/// Each takes about 550 bytes of memory, however short its text is.
constexpr std::size_t maxItems = 200'000;
/// Enough for 50,000 secrets with 40 values each. The parsed document stays below 100 MiB.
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

std::optional<QStringList> placesFrom(ObjectReader &reader, QStringView member)
{
    auto refs = reader.textList(member);
    if (refs && !std::all_of(refs->begin(), refs->end(),
                             [](const QString &ref) { return isName(ref, maxRefLength); }))
        reader.fault(reader.pointerTo(member), nameRule(maxRefLength));
    if (refs)
        refs->removeDuplicates();
    return refs;
}

QString shortTextFrom(ObjectReader &reader, QStringView member)
{
    const QString text = reader.text(member).value_or(QString());
    if (text.toUtf8().size() > maxVersionLength)
        reader.fault(reader.pointerTo(member), u"must be at most %1 bytes"_s.arg(maxVersionLength));
    return text;
}

QJsonObject labelsFrom(ObjectReader &reader)
{
    QJsonObject labels;
    const auto object = reader.object(u"labels");
    if (!object)
        return labels;
    for (const auto &[name, node] : object->sortedMembers()) {
        if (node.isString())
            labels.insert(name, node.toText());
        else if (!node.isNull())
            reader.fault(node.pointer(), u"must be a string"_s);
    }
    // Rejecting the report would let anyone who can label a secret stop the store's discoveries.
    return domain::fitsLabelLimit(labels) ? labels : QJsonObject();
}

domain::SecretSighting sightingFrom(const JsonNode &node)
{
    ObjectReader reader(node, Strictness::Lenient);
    domain::SecretSighting sighting;
    sighting.secretRef = nameFrom(reader, u"secret_ref", maxRefLength);
    sighting.labels = labelsFrom(reader);
    sighting.version = shortTextFrom(reader, u"version");
    sighting.checksum = shortTextFrom(reader, u"checksum");
    sighting.createdAtSource = reader.time(u"created_at_source");
    sighting.updatedAtSource = reader.time(u"updated_at_source");
    sighting.expiresAtSource = reader.time(u"expires_at_source");
    sighting.versionCreatedAt = reader.time(u"version_created_at");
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
    const auto config = reader.object(u"provider_config");
    const auto list = reader.array(u"items");
    const auto items = list ? list->elements() : std::vector<JsonNode>();
    if (items.size() > maxItems)
        reader.fault(reader.pointerTo(u"items"),
                     u"must have at most 200,000 entries. Split the list across several posts"_s);
    report.notListed = placesFrom(reader, u"not_listed").value_or(QStringList());
    report.listedOnly = placesFrom(reader, u"listed_only");
    if (config)
        report.providerConfig =
            domain::knownProviderConfig(report.providerType, config->toQJson().toObject());
    if (const QString fault = domain::validateOptionSizes(report.providerConfig); !fault.isEmpty())
        reader.fault(reader.pointerTo(u"provider_config"), fault);
    orRefuse(reader.finish());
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

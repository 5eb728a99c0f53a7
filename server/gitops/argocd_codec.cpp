#include "server/gitops/argocd_codec.h"

#include "shared/codec/json_reader.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>

#include <QStringList>

namespace sb::gitops {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonNode;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// We truncate strings to this length, because a pod's health message can be several pages long.
constexpr qsizetype maxTextLength = 500;
/// Large lists and resource trees contain a few hundred thousand JSON values. The size in bytes is
/// limited by the transport.
constexpr qsizetype maxValues = 1'000'000;

core::Failure notUnderstood()
{
    return failure(ErrorCode::InvalidJson, u"Argo CD returned an invalid response."_s);
}

std::optional<JsonNode> nodeAt(const JsonNode &root, std::initializer_list<QStringView> path)
{
    std::optional<JsonNode> node = root;
    for (const QStringView name : path) {
        if (!node || !node->isObject())
            return std::nullopt;
        node = node->member(name);
    }
    return node;
}

/// Returns the string at `path`, or an empty string if the value is missing or has another type.
/// Control characters become spaces, because the result is shown to users.
QString textAt(const JsonNode &root, std::initializer_list<QStringView> path)
{
    const auto node = nodeAt(root, path);
    if (!node || !node->isString())
        return {};
    QString text = node->toText().left(maxTextLength);
    // Truncation may have split a surrogate pair.
    if (!text.isEmpty() && text.back().isHighSurrogate())
        text.chop(1);
    for (QChar &character : text) {
        if (character.category() == QChar::Other_Control)
            character = u' ';
    }
    return text;
}

std::optional<core::Timestamp> timeAt(const JsonNode &root, std::initializer_list<QStringView> path)
{
    return core::timestampFromText(textAt(root, path));
}

std::vector<JsonNode> elementsAt(const JsonNode &root, QStringView name)
{
    const auto list = nodeAt(root, {name});
    return list && list->isArray() ? list->elements() : std::vector<JsonNode>();
}

/// An application with several sources has `revisions` in place of `revision`.
QString revisionAt(const JsonNode &root)
{
    const QString one = textAt(root, {u"status", u"sync", u"revision"});
    const auto list = nodeAt(root, {u"status", u"sync", u"revisions"});
    if (!one.isEmpty() || !list || !list->isArray())
        return one;
    QStringList all;
    for (const JsonNode &revision : list->elements())
        all.append(textAt(revision, {}));
    // Truncate every revision to the same length, so that a change in any of them stays visible.
    if (const qsizetype most = maxTextLength / std::max<qsizetype>(all.size(), 1) - 1;
        all.join(u',').size() > maxTextLength) {
        for (QString &revision : all)
            revision.truncate(std::max<qsizetype>(most, 1));
    }
    return all.join(u',').left(maxTextLength);
}

ArgocdApplication applicationFrom(const JsonNode &node)
{
    ArgocdApplication application{
        {.name = textAt(node, {u"metadata", u"name"}),
         .applicationNamespace = textAt(node, {u"metadata", u"namespace"}),
         .project = textAt(node, {u"spec", u"project"}),
         .destinationServer = textAt(node, {u"spec", u"destination", u"server"}),
         .destinationCluster = textAt(node, {u"spec", u"destination", u"name"}),
         .destinationNamespace = textAt(node, {u"spec", u"destination", u"namespace"}),
         .healthStatus = textAt(node, {u"status", u"health", u"status"}),
         .syncStatus = textAt(node, {u"status", u"sync", u"status"})}};
    application.state = {.healthStatus = application.healthStatus,
                         .healthMessage = textAt(node, {u"status", u"health", u"message"}),
                         .syncStatus = application.syncStatus,
                         .syncRevision = revisionAt(node)};
    // A dry run deploys nothing, so it counts neither as evidence of a rollout nor as a failure.
    const auto dryRun =
        nodeAt(node, {u"status", u"operationState", u"operation", u"sync", u"dryRun"});
    if (dryRun && dryRun->isBool() && dryRun->toBool())
        return application;
    application.state.operationPhase = textAt(node, {u"status", u"operationState", u"phase"});
    application.state.operationFinishedAt =
        timeAt(node, {u"status", u"operationState", u"finishedAt"});
    return application;
}

domain::RolloutResource resourceFrom(const JsonNode &node)
{
    return {.kind = textAt(node, {u"kind"}),
            .name = textAt(node, {u"name"}),
            .resourceNamespace = textAt(node, {u"namespace"}),
            .health = textAt(node, {u"health", u"status"}),
            .message = textAt(node, {u"health", u"message"}),
            .createdAt = timeAt(node, {u"createdAt"})};
}

} // namespace

Result<ArgocdApplication> applicationFromJson(const QByteArray &json)
{
    const auto document = JsonDocument::parseObject(json, maxValues);
    if (!document)
        return notUnderstood();
    ArgocdApplication application = applicationFrom(document->root());
    if (application.name.isEmpty())
        return notUnderstood();
    return application;
}

Result<std::vector<ArgocdApplication>> applicationsFromJson(const QByteArray &json)
{
    const auto document = JsonDocument::parseObject(json, maxValues);
    if (!document)
        return notUnderstood();
    std::vector<ArgocdApplication> applications;
    for (const JsonNode &item : elementsAt(document->root(), u"items")) {
        ArgocdApplication application = applicationFrom(item);
        if (!application.name.isEmpty())
            applications.push_back(std::move(application));
    }
    return applications;
}

Result<std::vector<domain::RolloutResource>> resourcesFromJson(const QByteArray &json)
{
    const auto document = JsonDocument::parseObject(json, maxValues);
    if (!document)
        return notUnderstood();
    std::vector<domain::RolloutResource> resources;
    for (const JsonNode &node : elementsAt(document->root(), u"nodes"))
        resources.push_back(resourceFrom(node));
    return resources;
}

} // namespace sb::gitops

#include "cli/core/effect_notice.h"

#include "cli/core/named_objects.h"
#include "cli/core/parsed_object.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/access_loss.h"
#include "shared/api/access_result.h"
#include "shared/api/dry_run.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

client::ApiResult<client::DocumentResponse> sendDryRun(Session &session, const QByteArray &method,
                                                       const QString &path, const QJsonObject &body)
{
    const QJsonObject call{
        {u"method"_s, QString::fromLatin1(method)}, {u"path"_s, path}, {u"body"_s, body}};
    const client::ApiCall dryRunCall{
        .method = "POST"_ba,
        .path = contract::pathOf(contract::routes::dryRun),
        .headers = {{"Prefer"_ba, "lint-once, no-findings, update-protections"_ba}},
        .body = QJsonDocument(QJsonObject{{u"calls"_s, QJsonArray{call}}}).toJson()};
    // A dry run changes nothing, so it's safe to retry.
    return session.waitWithRetry<client::DocumentResponse>(
        [&](QObject *context, client::ResponseCallback<client::DocumentResponse> callback) {
            session.api().exchange(dryRunCall, context, std::move(callback));
        });
}

} // namespace

QStringList lossesOfChange(Session &session, const QByteArray &method, const QString &path,
                           const QJsonObject &body)
{
    const QString unknown = u"The server did not check who would lose access."_s;
    const auto response = sendDryRun(session, method, path, body);
    if (!response)
        return {u"%1 %2"_s.arg(unknown, response.error().error.message)};
    if (!response->document)
        return {unknown};
    const auto dryRun = orStop(api::objectFrom<api::DryRunWithLosses>(response->document->root()),
                               exit_codes::refused);
    if (!dryRun.losses)
        return {unknown};
    QStringList texts;
    for (const api::AccessLoss &loss : *dryRun.losses)
        texts.append(api::withGrantEnds(loss.text));
    return texts;
}

api::DryRun tryChange(Session &session, const QByteArray &method, const QString &path,
                      const QJsonObject &body)
{
    const auto tried = session.orStop(sendDryRun(session, method, path, body));
    if (!tried.document)
        return {};
    return orStop(api::objectFrom<api::DryRun>(tried.document->root()), exit_codes::refused);
}

std::vector<Option> withEffectOption(std::vector<Option> options)
{
    options.push_back(
        {confirmOption, {}, u"Continue even if this lowers protection or a path looks mistyped"_s});
    return options;
}

QStringList confirmEffect(Session &session, const Invocation &given, const QByteArray &method,
                          const QString &path, const QJsonObject &body)
{
    if (given.has(confirmOption))
        return {};
    return confirmDryRun(given, tryChange(session, method, path, body), Concern::None);
}

QStringList confirmDryRun(const Invocation &given, const api::DryRun &dryRun, Concern concern)
{
    const api::Effect effect = dryRun.effect.value_or(api::Effect());
    if (effect.isWeaker || std::ranges::any_of(effect.paths, &api::PathCheck::isMistake))
        concern = Concern::LikelyMistake;
    // A script's log only needs what warnOfChange() prints afterwards.
    if (concern != Concern::LikelyMistake && !canAsk())
        return {};
    QStringList shown;
    for (const api::PathCheck &check : effect.paths)
        shown.append(check.text);
    for (const api::RuleDecision &decision : effect.decisions) {
        if (decision.otherPolicyId)
            shown.append(decision.text);
    }
    shown += effect.displayLines();
    for (const QString &line : std::as_const(shown))
        printError(terminalSafe(line));
    confirm(given, {.concern = concern, .question = u"Make this change?"_s});
    return shown;
}

void warnOfEffect(const api::Effect &effect, const QStringList &shown)
{
    const auto printIfNew = [&](const QString &kind, const QString &line) {
        if (!shown.contains(line))
            printError(terminalSafe(kind + line));
    };
    for (const api::PathCheck &check : effect.paths) {
        if (check.state == api::PathState::NearMiss || check.isIncomplete())
            printIfNew(u"Warning: "_s, check.text);
        else if (check.state == api::PathState::Empty)
            printIfNew({}, check.text);
    }
    // Skip shadowed rules, because the lint already warns about them.
    for (const api::RuleDecision &decision : effect.decisions) {
        if (decision.otherPolicyId && !decision.isShadowed)
            printIfNew({}, decision.text);
    }
    for (const QString &line : effect.displayLines()) {
        const auto row = std::ranges::find(effect.rows, line, &api::EffectRow::displayLine);
        const bool isRow = row != effect.rows.end();
        const bool isWeaker = isRow ? row->isWeaker : effect.isWeaker;
        const bool isMixed = isRow ? row->isMixed : effect.isMixed;
        if (line == effect.keptRules || effect.plainLines.contains(line) ||
            std::ranges::contains(effect.gains, line, &api::GrantGain::text) ||
            std::ranges::contains(effect.losses, line, &api::GrantGain::text))
            printIfNew({}, line);
        else if (isWeaker)
            printIfNew(isMixed ? QString() : u"Warning: "_s, line);
    }
}

void warnOfChange(const QJsonObject &response, const QStringList &shown)
{
    QJsonArray warnings;
    for (const QJsonValue &warning : response.value("warnings"_L1).toArray()) {
        if (!shown.contains(warning["detail"_L1].toString()))
            warnings.append(warning);
    }
    warn(warnings);
    if (const QJsonValue effect = response.value("effect"_L1); effect.isObject())
        warnOfEffect(parsed<api::Effect>(effect.toObject()), shown);
    for (const QJsonValue &note : response.value("notes"_L1).toArray())
        printError(terminalSafe(note.toString()));
}

QJsonObject replaceRule(Session &session, const Invocation &given, const QString &path,
                        const QJsonObject &body, const QByteArray &entityTag)
{
    const QStringList shown = confirmEffect(session, given, "PUT"_ba, path, body);
    QJsonObject response = replaceObject(session, path, body, entityTag);
    warnOfChange(response, shown);
    return response;
}

} // namespace sb::cli

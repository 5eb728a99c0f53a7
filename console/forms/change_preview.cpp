#include "console/forms/change_preview.h"

#include "console/session/error_text.h"
#include "console/session/session.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/permission_text.h"
#include "console/texts/rule_words.h"
#include "shared/client/effect_listener.h"

#include <algorithm>

#include <QMessageBox>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds previewDelay(300);

/// Keeps only the first few lines, so that the dialog fits on a small screen. The server lists the
/// most important ones first.
QStringList firstPreviewLines(const QStringList &lines)
{
    constexpr qsizetype most = 3;
    QStringList first;
    for (const QString &line : lines.mid(0, most))
        first.append(oneLine(line));
    if (lines.size() > most)
        first.back() += u' ' + tr("(And %1 more.)").arg(lines.size() - most);
    return first;
}

/// Joins the lines with bullets. Long lines wrap, so it would otherwise be unclear where the next
/// one starts.
QString previewText(const QStringList &lines)
{
    return lines.join(u"\n• "_s);
}

PreviewResult unknownResult(const QString &why)
{
    return {.lines = {tr("Could not determine the effect on your secrets. %1").arg(why)},
            .tone = Tone::Warning,
            .isUnknown = true};
}

/// Returns true if the path covers secrets and needs no warning. Returns false for a mistaken path,
/// and for a prefix without a trailing slash, which also matches longer names.
bool coversPlainly(const api::PathCheck &path)
{
    const auto prefix = path.place.find(u"secret_ref_prefix"_s);
    return path.state == api::PathState::Covers && !path.isIncomplete() &&
           (prefix == path.place.end() || prefix->second.endsWith(u'/'));
}

/// Builds the preview of a grant: a summary sentence and every warning about additional access. If
/// nothing else needs a warning, the first of the server's `shortfalls` is shown instead.
/// Everything else goes into the details.
PreviewResult previewOfGrant(const QJsonValue &access, api::Effect effect)
{
    const QString whole = oneLine(api::withGrantEnds(access[u"text"].toString()));
    const QString summary = oneLine(api::withGrantEnds(access[u"summary"].toString()));
    QStringList details;
    if (!summary.isEmpty())
        details.append(whole);
    // Skip this text for an emergency role, which the form already warns about.
    if (access[u"workflow_text"].isString() && !access[u"is_emergency_role"].toBool())
        details.append(oneLine(access[u"workflow_text"].toString()));
    for (const api::PathCheck &path : effect.paths) {
        if (coversPlainly(path))
            details.append(oneLine(withCapitalStart(coveredText(path, effect.isPartial))));
    }
    std::erase_if(effect.paths, coversPlainly);
    PreviewResult result = previewResultOf(effect);
    QStringList shortfalls = access[u"shortfalls"].toVariant().toStringList();
    QStringList warnings = access[u"warnings"].toVariant().toStringList();
    warnings.removeIf([&](const QString &warning) { return shortfalls.contains(warning); });
    result.isBeyondFolder = access[u"is_beyond_folder"].toBool();
    if (result.tone == Tone::Info && warnings.isEmpty() && !shortfalls.isEmpty())
        warnings.append(shortfalls.takeFirst());
    if (result.tone == Tone::Info && !warnings.isEmpty())
        result.tone = Tone::Warning;
    QStringList lines{tr("After saving: %1").arg(summary.isEmpty() ? whole : summary)};
    for (const QString &warning : std::as_const(warnings))
        lines.append(oneLine(warning));
    for (const QString &shortfall : std::as_const(shortfalls))
        details.append(oneLine(shortfall));
    result.lines = lines + result.lines;
    result.details += details;
    const QJsonObject probableScope = access[u"probable_scope"].toObject();
    if (probableScope.isEmpty())
        return result;
    api::Scope &correction = result.mistake.emplace().correction;
    for (auto limit = probableScope.begin(); limit != probableScope.end(); ++limit)
        correction[limit.key()] = limit.value().toString();
    return result;
}

void addDecision(PreviewResult &result, const QUuid &policyId)
{
    for (const api::RuleDecision &decision : result.effect.value_or(api::Effect()).decisions) {
        if (decision.policyId != policyId)
            continue;
        result.decision = decision;
        if (decision.otherPolicyId)
            result.lines.append(oneLine(decision.text));
    }
}

PreviewResult previewOfRun(const client::ApiResult<api::DryRun> &run, std::size_t calls)
{
    if (!run)
        return unknownResult(problemText(run.error()));
    if (run->responses.size() < calls)
        return unknownResult(tr("The server timed out."));
    for (const api::DryRunResponse &response : run->responses) {
        // Show nothing for invalid input, because saving will fail too and explain why. Any other
        // error may be gone by then, for example after the user reauthenticates.
        if (refusesInput(response.status))
            return {};
        if (response.status >= 400)
            return unknownResult(oneLine(response.body.value(u"detail").toString()));
    }
    if (calls == 1 && run->responses.front().body.contains(u"access"))
        return previewOfGrant(run->responses.front().body.value(u"access"),
                              run->effect.value_or(api::Effect()));
    PreviewResult result = run->effect ? previewResultOf(*run->effect) : PreviewResult();
    addDecision(result, QUuid(run->responses.back().body[u"id"].toString()));
    return result;
}

/// Starts a dry run, and retries while the server is busy. The server allows each user one dry run
/// at a time, and may still be working on one for a form that has been closed.
void tryWhenFree(Session &session, const DryRunCalls &calls, int attempts, QObject *context,
                 const client::ResponseCallback<PreviewResult> &done)
{
    session.apis().rules.tryCalls(calls, context,
                                  [=, &session](const client::ApiResult<api::DryRun> &run) {
                                      if (run || run.error().status != 503 ||
                                          run.error().error.retryAfterSeconds == 0 || attempts == 1)
                                          return done(previewOfRun(run, calls.size()));
                                      QTimer::singleShot(previewDelay, context, [=, &session] {
                                          tryWhenFree(session, calls, attempts - 1, context, done);
                                      });
                                  });
}

} // namespace

PreviewResult previewResultOf(const api::Effect &effect)
{
    PreviewResult result{.effect = effect};
    QStringList paths;
    bool isDoubtful = effect.isRealLoss() || effect.takesFromEnvironment;
    for (const api::PathCheck &path : effect.paths) {
        paths.append(withCapitalStart(coveredText(path, effect.isPartial)));
        isDoubtful = isDoubtful || path.isMistake();
        result.isDead = result.isDead || path.state == api::PathState::Dead;
        if (!result.mistake && !path.correction.empty())
            result.mistake = path;
    }
    paths.removeDuplicates();
    // Move rows to the details if they neither weaken a rule nor change the environment. The first
    // row always stays.
    QStringList shown = effect.displayLines();
    for (const api::EffectRow &row : effect.rows) {
        if (&row != &effect.rows.front() && !row.isWeaker &&
            row.before.environment == row.after.environment && shown.removeOne(row.text))
            result.details.append(oneLine(row.text));
    }
    if (shown.size() > 1 && shown.removeOne(effect.keptRules))
        result.details.append(oneLine(effect.keptRules));
    QStringList gains;
    for (const api::GrantGain &gain : effect.gains) {
        if (shown.removeOne(gain.text))
            gains.append(gain.text);
    }
    QStringList plain;
    for (const QString &line : effect.plainLines) {
        shown.removeOne(line);
        plain.append(oneLine(line));
    }
    result.lines =
        firstPreviewLines(paths) + firstPreviewLines(shown) + plain + firstPreviewLines(gains);
    if (effect.isWeaker && effect.lines.isEmpty())
        result.lines.append(tr("This weakens some rules."));
    if (isDoubtful)
        result.tone = result.isDead ? Tone::Bad : Tone::Warning;
    return result;
}

bool refusesInput(int status)
{
    return status == 400 || status == 409 || status == 422;
}

void showEffectAfterwards(QDialog &form, client::CallSlot &caller)
{
    if (caller.findChild<client::EffectListener *>())
        return;
    auto *listener = new client::EffectListener(&caller);
    QObject::connect(&form, &QDialog::finished, listener, [&form, listener] {
        QStringList lines;
        bool isDoubtful = false;
        for (const api::Effect &effect : listener->effects()) {
            const PreviewResult result = previewResultOf(effect);
            lines += result.lines + result.details;
            isDoubtful = isDoubtful || result.tone != Tone::Info;
        }
        if (lines.isEmpty())
            return;
        lines.removeDuplicates();
        lines.prepend(tr("Change saved, with the following effect:"));
        auto *message = new QMessageBox(
            isDoubtful ? QMessageBox::Warning : QMessageBox::Information,
            tr("Effect of this change"), {}, QMessageBox::Close, form.parentWidget());
        message->setObjectName(u"effectOfChange"_s);
        message->setAttribute(Qt::WA_DeleteOnClose);
        message->setTextFormat(Qt::PlainText);
        message->setText(previewText(lines));
        message->open();
    });
}

void correctPlace(api::Scope &scope, const api::PathCheck &mistake)
{
    for (const auto &typed : mistake.place)
        scope.erase(typed.first);
    for (const auto &[key, value] : mistake.correction)
        scope[key] = value;
}

ChangePreview::ChangePreview(Session &session, QWidget *parent) : Banner(parent), m_session(session)
{
    setObjectName(u"preview"_s);
    m_pause.setSingleShot(true);
    m_pause.setInterval(previewDelay);
    connect(&m_pause, &QTimer::timeout, this, &ChangePreview::ask);
    connect(this, &Banner::actionTriggered, this, [this] {
        // Copy the mistake, because correcting it changes the input.
        if (const auto mistake = m_result.mistake; mistake && !isPending())
            m_correct(*mistake);
    });
}

void ChangePreview::follow(const DryRunCalls &calls)
{
    QJsonArray input;
    for (const api::DryRunCall &call : calls)
        input << call.path << call.body;
    follow(input,
           [this, calls](QObject *context, const client::ResponseCallback<PreviewResult> &done) {
               // Retry for up to 10 seconds. The server allows 5 seconds for an earlier dry run's
               // calls, and then needs more time to compute their effect.
               constexpr int attempts = std::chrono::seconds(10) / previewDelay;
               tryWhenFree(m_session, calls, attempts, context, done);
           });
}

void ChangePreview::follow(const QJsonArray &input, Question question)
{
    if (input == m_input)
        return;
    m_input = input;
    m_question = std::move(question);
    m_pause.stop();
    Q_EMIT inputChanged();
    if (input.isEmpty())
        present({});
    else
        m_pause.start();
}

void ChangePreview::offerCorrection(std::function<void(const api::PathCheck &)> correct)
{
    m_correct = std::move(correct);
}

void ChangePreview::setPresenter(std::function<Sentence(const PreviewResult &)> presenter)
{
    m_presenter = std::move(presenter);
}

void ChangePreview::renew()
{
    if (!m_input.isEmpty())
        m_pause.start();
}

void ChangePreview::hurry()
{
    if (m_pause.isActive() || (m_result.isUnknown && !m_call.isRunning()))
        ask();
}

void ChangePreview::ask()
{
    m_pause.stop();
    // Let the running call finish. If we cancelled it, the server would keep working on it and
    // refuse the next dry run in the meantime.
    if (m_call.isRunning())
        return;
    QObject *context = m_call.start();
    m_question(context,
               m_call.ending<PreviewResult>([this, asked = m_input](
                                                const client::ApiResult<PreviewResult> &response) {
                   if (m_input.isEmpty()) {
                       present({});
                   } else if (asked == m_input) {
                       m_pause.stop();
                       present(response ? *response : unknownResult(problemText(response.error())));
                   } else if (!m_pause.isActive()) {
                       ask();
                   }
               }));
}

void ChangePreview::present(const PreviewResult &result)
{
    const bool hasNewText = !result.lines.isEmpty() && result.lines != m_result.lines;
    m_result = result;
    const Sentence note = m_presenter ? m_presenter(result) : Sentence(previewText(result.lines));
    if (note.text.isEmpty())
        hide();
    else
        showMessage(result.tone, note, m_correct && result.mistake ? tr("Fix it") : QString(),
                    result.details.join(u'\n'));
    Q_EMIT resultReady(hasNewText);
}

} // namespace sb::console

#include "moc_change_preview.cpp"

// Shows, below a form, what its paths cover and how its change would affect the known secrets. The
// server computes this in a dry run after each pause in typing.
#pragma once

#include "console/widgets/banner.h"
#include "shared/api/dry_run.h"
#include "shared/client/call_slot.h"

#include <functional>
#include <optional>

#include <QDialog>
#include <QJsonArray>

namespace sb::console {

class Session;

using DryRunCalls = std::vector<api::DryRunCall>;

struct PreviewResult
{
    /// Empty if there is nothing to show.
    QStringList lines = {};
    /// Further lines, behind “Details”.
    QStringList details = {};
    Tone tone = Tone::Info;
    /// One of the paths can never match.
    bool isDead = false;
    /// The lines warn that a grant can cover more than the folder of its role.
    bool isBeyondFolder = false;
    /// The server didn't report the effect.
    bool isUnknown = false;
    /// The server has refused the input itself, so saving it fails alike.
    bool isRefused = false;
    /// The first path for which the server knows a correction.
    std::optional<api::PathCheck> mistake = {};
    /// What the lines are about.
    std::optional<api::Effect> effect = {};
    /// For the policy that the last call saves, if that changes a rule in force.
    std::optional<api::RuleDecision> decision = {};
};

[[nodiscard]] PreviewResult previewResultOf(const api::Effect &effect);
/// True for the status of a dry run that has found a fault in the input.
[[nodiscard]] bool refusesInput(int status);
/// When `form` closes, a message shows the effect of the calls that `caller` starts from now on.
void showEffectAfterwards(QDialog &form, client::CallSlot &caller);
/// Replaces provider, store, mount and path with those that were probably meant.
void correctPlace(api::Scope &scope, const api::PathCheck &mistake);

class ChangePreview final : public Banner
{
    Q_OBJECT

public:
    using Question =
        std::function<void(QObject *context, const client::ResponseCallback<PreviewResult> &)>;

    /// `session` outlives this.
    ChangePreview(Session &session, QWidget *parent);

    /// Shows the effect of the calls. Without any, the form is not complete yet.
    void follow(const DryRunCalls &calls);
    /// Shows the result of `question`, which is asked again only when `input` changes. Nothing is
    /// asked if `input` is empty.
    void follow(const QJsonArray &input, Question question);
    /// For a form in which paths are entered. It then also refuses a path that can never match.
    void offerCorrection(std::function<void(const api::PathCheck &)> correct);
    /// For a form that shows the result itself. `presenter` returns the text left for this banner.
    void setPresenter(std::function<Sentence(const PreviewResult &)> presenter);

    /// True while the text is not yet about the current input.
    [[nodiscard]] bool isPending() const { return m_pause.isActive() || m_call.isRunning(); }

    [[nodiscard]] bool refuses() const { return m_correct && m_result.isDead; }

    /// True if saving may work, although nobody knows its effect.
    [[nodiscard]] bool lacksEffect() const { return m_result.isUnknown && !m_result.isRefused; }

    [[nodiscard]] bool isWeaker() const { return m_result.effect && m_result.effect->isWeaker; }

    [[nodiscard]] bool isRealLoss() const
    {
        return m_result.effect && m_result.effect->isRealLoss();
    }

    [[nodiscard]] bool isOutranked() const
    {
        return m_result.decision && m_result.decision->isOutranked();
    }

    [[nodiscard]] bool isBeyondFolder() const { return m_result.isBeyondFolder; }

    /// Asks again for the same input, after somebody else has changed the rules.
    void renew();
    /// Ends the pause, or repeats a question that has failed.
    void hurry();

Q_SIGNALS:
    void inputChanged();
    /// `hasNewText`: the text has something that the user has not seen yet.
    void resultReady(bool hasNewText);

private:
    void ask();
    void present(const PreviewResult &result);

    Session &m_session;
    QJsonArray m_input;
    Question m_question;
    std::function<void(const api::PathCheck &)> m_correct;
    std::function<Sentence(const PreviewResult &)> m_presenter;
    PreviewResult m_result;
    QTimer m_pause;
    client::CallSlot m_call{this};
};

} // namespace sb::console

// A banner below a form that shows which secrets the entered paths cover, and how saving would
// affect the known secrets. The server computes this in a dry run after each pause in typing.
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
    /// Additional lines, shown under “Details”.
    QStringList details = {};
    Tone tone = Tone::Info;
    /// One of the paths can never match.
    bool isDead = false;
    /// True if `lines` warns that a grant can reach beyond its role's folder.
    bool isBeyondFolder = false;
    /// The server didn't report the effect.
    bool isUnknown = false;
    /// The server rejected the input itself, so saving would fail too.
    bool isRefused = false;
    /// The first path for which the server suggests a correction.
    std::optional<api::PathCheck> mistake = {};
    /// The effect that `lines` describes.
    std::optional<api::Effect> effect = {};
    /// The rule decision for the policy that the last call saves. Set only if saving changes an
    /// active rule.
    std::optional<api::RuleDecision> decision = {};
};

[[nodiscard]] PreviewResult previewResultOf(const api::Effect &effect);
/// Returns true if a dry run's HTTP status means that the input is invalid.
[[nodiscard]] bool refusesInput(int status);
/// Collects the effects of all calls that `caller` starts from now on, and shows them in a message
/// box when `form` closes.
void showEffectAfterwards(QDialog &form, client::CallSlot &caller);
/// Replaces the provider, store, mount and path in `scope` with the suggested correction.
void correctPlace(api::Scope &scope, const api::PathCheck &mistake);

class ChangePreview final : public Banner
{
    Q_OBJECT

public:
    using Question =
        std::function<void(QObject *context, const client::ResponseCallback<PreviewResult> &)>;

    /// `session` must outlive the preview.
    ChangePreview(Session &session, QWidget *parent);

    /// Shows the effect that `calls` would have. Pass no calls while the form is incomplete.
    void follow(const DryRunCalls &calls);
    /// Shows the result of calling `question`. It's called again only when `input` changes, and
    /// never for an empty `input`.
    void follow(const QJsonArray &input, Question question);
    /// Offers a button that calls `correct` to fix a mistaken path. Use it in forms where users
    /// enter paths. The preview then also refuses a path that can never match.
    void offerCorrection(std::function<void(const api::PathCheck &)> correct);
    /// Lets the form display the result itself. `presenter` returns whatever text this banner
    /// should still show.
    void setPresenter(std::function<Sentence(const PreviewResult &)> presenter);

    /// True while the preview for the current input hasn't arrived yet.
    [[nodiscard]] bool isPending() const { return m_pause.isActive() || m_call.isRunning(); }

    [[nodiscard]] bool refuses() const { return m_correct && m_result.isDead; }

    /// True if the effect is unknown, but saving may still succeed.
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

    /// Reloads the preview for the same input. Call it after someone else has changed the rules.
    void renew();
    /// Requests the preview immediately instead of waiting for a pause in typing, or retries a
    /// request that failed.
    void hurry();

Q_SIGNALS:
    void inputChanged();
    /// `hasNewText` is true if the result has text that the user hasn't seen yet.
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

// One confirmation for several requests that are alike (shared/api/alike_requests.h). Each gets a
// vote of its own. The dialog stays open if a vote fails, and tells the result of each.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/parts/headline.h"
#include "console/session/session.h"
#include "console/texts/scope_text.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QTimer>

namespace sb::console {

class DecideBatchDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` outlives this. `requests` is not empty, and no other one is ever added.
    DecideBatchDialog(Session &session, const std::vector<api::AccessRequest> &requests,
                      api::Decision decision, const NameOf &projectName, QWidget *parent = nullptr);

    /// Returns the requests that have got the user's vote, as the server returned them.
    [[nodiscard]] std::vector<api::AccessRequest> decided() const;

    /// Does nothing while votes are on their way.
    void reject() override;

protected:
    void send() override;
    void showEvent(QShowEvent *event) override;

private:
    /// Lists have no warnings, so a request is `Loading` until it has been fetched by itself.
    enum class State { Loading, Open, Voted, Closed };

    struct Row
    {
        api::AccessRequest request = {};
        QCheckBox *tick = nullptr;
        TextBlock *facts = nullptr;
        QLabel *warnings = nullptr;
        TextBlock *comment = nullptr;
        QLabel *result = nullptr;
        client::IdempotencyKey key = {};
        State state = State::Loading;
        /// It must be fetched again.
        bool isDue = true;
        /// It was ticked when the user last pressed the button.
        bool isConfirmed = false;

        [[nodiscard]] bool isTicked() const { return state <= State::Open && tick->isChecked(); }

        [[nodiscard]] bool isTickedAndWarned() const { return isTicked() && !warnings->isHidden(); }
    };

    [[nodiscard]] bool isApproval() const { return m_decision == api::Decision::Approve; }

    /// Returns its line in the list.
    [[nodiscard]] QWidget *addRequest(const api::AccessRequest &request);
    /// Returns true if the user now sees something else.
    bool showRequest(Row &row);
    void showCommon();
    void showEffect();
    /// Disables the button for a moment, because the user has not read the dialog yet.
    void settle();
    void offerButton();
    /// Fetches the requests that are due, one after the other.
    void fetchNext();
    /// Takes the row out of the batch if the update needs a closer look. The user can select it
    /// again.
    void deselectIfUnusual(Row &row, const api::AccessRequest &update);
    void follow(Row &row, const api::AccessRequest &request);
    /// Sends the first confirmed vote from that row on.
    void voteFrom(std::size_t at);
    void takeResponse(std::size_t at, const client::ApiResult<api::AccessRequest> &response);
    void endRow(Row &row, State state, const QString &text);
    /// Closes the dialog if each confirmed request has its vote.
    void showResults();

    Session &m_session;
    api::Decision m_decision;
    NameOf m_projectName;
    std::vector<Row> m_rows;
    /// The justification is the same for all, and is shown once.
    bool m_hasOneReason;
    Headline *m_headline;
    QPlainTextEdit *m_text;
    Banner *m_effect;
    client::CallSlot m_fetchCall{this};
    QTimer m_settling;
    /// Runs while an agent is asked for the keys.
    QTimer m_keysPause;
    bool m_hasSent = false;
};

} // namespace sb::console

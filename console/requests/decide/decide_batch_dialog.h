// One confirmation for similar requests, or for the members of a set (shared/api/alike_requests.h).
// Each gets its own vote. If a vote fails, the dialog stays open and shows the result of each.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/parts/headline.h"
#include "console/requests/decide/request_list.h"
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
    /// `session` outlives this. `requests` is not empty, and no other one is ever added. For a set,
    /// they come from fetchSetMembers().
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
    /// A request is `Loading` until the dialog itself has fetched it.
    enum class State { Loading, Open, Voted, Closed };

    struct Row
    {
        api::AccessRequest request = {};
        RequestLine *line = nullptr;
        client::IdempotencyKey key = {};
        State state = State::Loading;
        /// It must be fetched again.
        bool isDue = true;
        /// It was ticked when the user last pressed the button.
        bool isConfirmed = false;

        [[nodiscard]] bool isTicked() const
        {
            return state <= State::Open && line->tick().isChecked();
        }

        [[nodiscard]] bool isTickedAndWarned() const { return isTicked() && line->hasWarning(); }
    };

    [[nodiscard]] bool isApproval() const { return m_decision == api::Decision::Approve; }

    void addRequest(const api::AccessRequest &request);
    void followChanges();
    [[nodiscard]] std::vector<api::AccessRequest> requestsIf(bool (*isWanted)(const Row &)) const;
    /// Returns the unselected rows whose only peculiarity is a warning above the list.
    [[nodiscard]] std::vector<Row *> heldBySharedWarnings();
    void showCommon();
    void showEffect();
    /// Disables the button for a moment, because the user has not read the dialog yet.
    void settle();
    void offerButton();
    /// Fetches the requests that are due, one after the other.
    void fetchNext();
    void fetchRow(Row &row);
    void fetchSet(const QUuid &id);
    /// Returns the first row with a new warning, comment or problem value, or null.
    [[nodiscard]] Row *followSet(const std::vector<api::AccessRequest> &members);
    /// Shows the comments on members that have no row, such as a correction that has just arrived.
    void showUnlisted(std::vector<api::AccessRequest> members);
    [[nodiscard]] QStringList seenCommentsFor(const Row &row) const;
    void skipIfLoading(Row &row, const client::ApiError &error);
    /// Shows what has been fetched, scrolls to `changed` unless it is null, and fetches more.
    void showUpdate(const Row *changed);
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
    /// The latest state of the set, if the requests are members of one.
    std::optional<api::RequestSet> m_set;
    /// How many members the user can vote on, including corrections that have no row.
    int m_decidable = 0;
    bool m_isSetDue = true;
    std::vector<api::AccessRequest> m_unlisted;
    Banner *m_unlistedComments = new Banner(this);
    Headline *m_headline;
    RequestList *m_list;
    QPlainTextEdit *m_text;
    Banner *m_effect;
    client::CallSlot m_fetchCall{this};
    QTimer m_settling;
    /// Runs while an agent is asked for the keys.
    QTimer m_keysPause;
    bool m_hasSent = false;
};

} // namespace sb::console

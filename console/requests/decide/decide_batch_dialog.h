// A dialog for deciding on similar requests, or on the members of a set, with one confirmation (see
// shared/api/alike_requests.h). Each request gets its own vote. If a vote fails, the dialog stays
// open and shows each request's result.
#pragma once

#include "console/parts/headline.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/decide/request_list.h"
#include "console/session/session.h"
#include "console/texts/scope_text.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QTimer>

namespace sb::console {

class DecideBatchDialog final : public DecisionDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog. `requests` must not be empty, and the dialog never adds
    /// to that list. For a set, pass the result of fetchSetMembers().
    DecideBatchDialog(Session &session, const std::vector<api::AccessRequest> &requests,
                      api::Decision decision, const NameOf &projectName, QWidget *parent = nullptr);

    /// Returns the requests that the user has voted on, as the server returned them.
    [[nodiscard]] std::vector<api::AccessRequest> decided() const;

    /// Does nothing while votes are being sent.
    void reject() override;

protected:
    [[nodiscard]] bool isReady() const override;
    void send() override;

private:
    /// A request is `Loading` until the dialog itself has fetched it.
    enum class State { Loading, Open, Voted, Closed };

    struct Row
    {
        api::AccessRequest request = {};
        RequestLine *line = nullptr;
        client::IdempotencyKey key = {};
        State state = State::Loading;
        /// The request needs to be fetched again.
        bool isDue = true;
        /// The row was ticked when the user last pressed the button.
        bool isConfirmed = false;

        [[nodiscard]] bool isTicked() const
        {
            return state <= State::Open && line->tick().isChecked();
        }

        [[nodiscard]] bool isTickedAndWarned() const { return isTicked() && line->hasWarning(); }
    };

    [[nodiscard]] bool isApproval() const { return m_decision == api::Decision::Approve; }

    void addRequest(const api::AccessRequest &request);
    /// Marks the members of a set that the user has already approved. Lists don't include votes,
    /// so this takes a call of its own.
    void markOwnVotes();
    void followChanges();
    [[nodiscard]] std::vector<api::AccessRequest> requestsIf(bool (*isWanted)(const Row &)) const;
    /// Returns the rows that are unselected only because of a shared warning above the list.
    [[nodiscard]] std::vector<Row *> unselectedForSharedWarnings();
    void showCommon();
    void showEffect();
    void followSelection();
    /// Fetches the requests that are due, one after the other.
    void fetchNext();
    void fetchRow(Row &row);
    void fetchSet(const QUuid &id);
    /// Updates the rows from the set's members. Returns the first row with a new warning, comment
    /// or value problem, or null.
    [[nodiscard]] Row *followSet(const std::vector<api::AccessRequest> &members);
    /// Shows the comments on members that have no row, such as a correction that has just arrived.
    void showUnlisted(std::vector<api::AccessRequest> members);
    [[nodiscard]] QStringList seenCommentsFor(const Row &row) const;
    void skipIfLoading(Row &row, const client::ApiError &error);
    /// Shows the fetched data, scrolls to `changed` unless it's null, and starts the next fetch.
    void showUpdate(const Row *changed);
    /// Deselects the row if the update has something that the user should review. They can select
    /// it again.
    void deselectIfUnusual(Row &row, const api::AccessRequest &update);
    void follow(Row &row, const api::AccessRequest &request);
    /// Sends the vote for the first confirmed row at or after `at`.
    void voteFrom(std::size_t at);
    void takeResponse(std::size_t at, const client::ApiResult<api::AccessRequest> &response);
    void endRow(Row &row, State state, const QString &text);
    /// Closes the dialog if all confirmed votes were recorded. Otherwise, reports which weren't.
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
    client::CallSlot m_ownVotesCall{this};
    /// Delays the next fetch while an agent is still looking up a secret's keys.
    QTimer m_keysPause;
    bool m_hasSent = false;
};

} // namespace sb::console

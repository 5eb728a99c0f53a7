// List of requests with details and actions for the selected one. The inbox adds its tabs, and
// decides several requests at once.
#pragma once

#include "console/pages/table_page.h"
#include "console/requests/decide/decide_request_dialog.h"
#include "console/requests/decide/reveal_dialog.h"
#include "console/requests/decision_text.h"
#include "console/requests/inbox_model.h"
#include "console/requests/request_detail.h"
#include "console/requests/request_watch.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "console/session/name_directory.h"

namespace sb::console {

class RequestListPage : public TablePage
{
    Q_OBJECT

public:
    void refresh() override;
    void refreshAll() override;
    void followChange(const HeardEvents &events) override;
    [[nodiscard]] bool needsPolling() const override;

    [[nodiscard]] RequestDetail &detail() { return *m_detail; }

    /// Shows the request on this page as soon as the dialog has created it.
    void expectRequestOf(SubmitRequestDialog &dialog);
    /// Opens the dialog. It reports its result on this page.
    void openSubmit(SubmitRequestDialog *dialog);
    void openUndo(UndoDialog *dialog);

protected:
    using Requests = client::Page<api::AccessRequest>;

    RequestListPage(const PageInfo &info, const PageContext &context, QWidget *parent);

    [[nodiscard]] virtual client::RequestFilter filter() const = 0;

    void fetch(const client::PageRequest &page) override;
    /// Starts the call of `fetch`. The rows have summaries, unless the server is too old.
    void fetchRows(const client::PageRequest &page, QObject *context,
                   const client::PeopleCallback<Requests> &take);
    void received() override;

    /// The details follow changes by themselves.
    void refreshAfterChange() override { TablePage::refresh(); }

    [[nodiscard]] virtual bool mayChangeRows(const HeardEvents &events) const = 0;
    /// Told whether the user could approve any request in an emergency.
    virtual void offerEmergencies(bool areThere) = 0;
    virtual void decide(const api::AccessRequest &request, DecideRequestDialog::Decision decision);

    /// Called after the user has decided the request, before the list is fetched again.
    virtual void decided(const api::AccessRequest &request) = 0;

    /// Leads to a list that has the user's own requests, without filters.
    virtual void showOwn() = 0;
    /// Shows the request with that id, even if the list does not contain it.
    virtual void showRequest(const QUuid &id);

    /// True while a dialog asks for a decision.
    [[nodiscard]] bool isDeciding() const { return m_decision && m_decision->isVisible(); }

    /// Tells a notice that leads to the request, unless the details say the same.
    void tellAbout(const api::AccessRequest &request, const ProgressText &news, Notice::Stay stay);

    [[nodiscard]] InboxModel &model() const { return m_model; }

    /// The key works while the list or the detail has the focus.
    void addKey(const QKeySequence &key, const std::function<void()> &action);
    /// Opens a dialog that asks for a decision.
    void openDecision(QDialog *dialog);
    using TextOfSeveral = QString (*)(const std::vector<api::AccessRequest> &);
    /// Tells what the user has done with the requests, and then what becomes of them.
    void tellAndFollow(const std::vector<api::AccessRequest> &requests, TextOfSeveral textOf);
    [[nodiscard]] NameOf projectName();

private:
    void addKeys();
    void chooseFirst();
    /// True if the user can see the detail of that request.
    [[nodiscard]] bool isInDetail(const QUuid &id);
    void fillMenu(QMenu &menu, const api::AccessRequest &request);
    /// Tells what the user has done, and then what becomes of the request.
    void tellAndFollow(const api::AccessRequest &request, const QString &text);
    /// Only the answer to a submission has this warning, so its notice stays until it is closed.
    void warnOfShownValue(const api::AccessRequest &request);
    void tellAboutSeveral();
    void tellProgress(const api::AccessRequest &before, const api::AccessRequest &now);
    void showSent(const api::AccessRequest &request);
    void showSentSeveral(const std::vector<api::AccessRequest> &requests);
    void comment(const api::AccessRequest &request);
    void openEmergency(const api::AccessRequest &request);
    void lookForEmergencies();
    void withdraw(const api::AccessRequest &request);
    void reveal(const api::AccessRequest &request);
    /// Submits a repeat reveal, and lists its values when an agent has read them.
    void revealAgain(const api::AccessRequest &request);
    void showSecretOf(const api::AccessRequest &request);
    void requestAgain(const api::AccessRequest &request);
    void rowChosen(int row);

    NameDirectory m_names;
    InboxModel &m_model;
    RequestDetail *m_detail;
    RequestWatch m_watch;
    /// Those that the user has last decided or created at once.
    std::vector<api::AccessRequest> m_several;
    TextOfSeveral m_textOfSeveral = nullptr;
    QPointer<QDialog> m_decision;
    client::CallSlot m_lookCall{this};
    QUuid m_awaitedLook;
    client::CallSlot m_emergencyCall{this};
    /// False while the last answer had none, and no event can have added one.
    bool m_mayHaveEmergencies = true;
    /// False once the server has refused that, because it is too old.
    bool m_asksForEmergencies = true;
    bool m_asksForSummaries = true;
};

} // namespace sb::console

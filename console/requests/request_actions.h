// What the user can do with the request in the detail, and the notices that follow. Footer, keys
// and context menu read one list.
#pragma once

#include "console/pages/page.h"
#include "console/requests/decide/decide_request_dialog.h"
#include "console/requests/decision_text.h"
#include "console/requests/request_detail.h"
#include "console/requests/request_watch.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"

namespace sb::console {

class RequestActions final : public QObject
{
    Q_OBJECT

public:
    /// All arguments must outlive this.
    RequestActions(const PageContext &context, Page &page, RequestDetail &detail,
                   NameOf projectName);

    /// Lets the keys work while that part of the page has the focus.
    void addKeysTo(QWidget &part);
    void fillMenu(QMenu &menu);
    /// Runs the action with that name, if it is possible now.
    void trigger(const QString &name);
    /// Disables the decisions for a moment, because the user has not chosen what the detail shows.
    void settle();

    /// True while a dialog asks for a decision.
    [[nodiscard]] bool isDeciding() const { return m_decision && m_decision->isVisible(); }

    void decideSeveral(const std::vector<api::AccessRequest> &requests, api::Decision decision);
    void openSubmit(SubmitRequestDialog *dialog);
    void openUndo(UndoDialog *dialog);

Q_SIGNALS:
    /// The list may have changed. This also follows each of the next three signals.
    void changed();
    void sent(const sb::api::AccessRequest &request);
    void decided(const sb::api::AccessRequest &request);
    void decidedSeveral();
    /// The user wants to see the requests of the batch one by one.
    void eachWanted();

private:
    /// A vote also waits while the detail settles.
    enum class Needs { Nothing, Server, Vote };
    /// One in the menu has no button.
    enum class Placement { Menu, Link, Button, Main };

    struct Offer
    {
        QString name = {};
        QString text = {};
        /// Its tool tip.
        QString what = {};
        QKeySequence key = {};
        std::function<void(const api::AccessRequest &)> run = {};
        bool isShown = false;
        Needs needs = Needs::Server;
        Placement placement = Placement::Button;
    };

    using TextOfSeveral = QString (*)(const std::vector<api::AccessRequest> &);

    /// Returns all actions as they are for the shown request, in the order of the footer.
    [[nodiscard]] std::vector<Offer> offers();
    [[nodiscard]] std::vector<Offer> links(const api::AccessRequest &request);
    [[nodiscard]] std::vector<Offer> ownSteps(const api::AccessRequest &request);
    [[nodiscard]] std::vector<Offer> mainSteps(const api::AccessRequest &request);
    [[nodiscard]] bool isEnabled(const Offer &offer) const;
    void showFooter();

    /// Decides the request's whole set, or the whole batch if the request stands for one.
    void decide(DecideRequestDialog::Decision decision, const api::AccessRequest &request);
    void openBatch(const std::vector<api::AccessRequest> &requests, api::Decision decision);
    /// Rejects the shown set of changes, or gives it emergency approval.
    void actOnSet(bool isEmergency);
    void openEmergency(const api::AccessRequest &request);
    void comment(const api::AccessRequest &request);
    void withdraw(const api::AccessRequest &request);
    void endAccess(const api::AccessRequest &request);
    void confirmRemoval(const api::AccessRequest &request);
    void undo(const api::AccessRequest &request);
    void requestAgain(const api::AccessRequest &request);
    void reveal(const api::AccessRequest &request);
    /// Submits a repeat reveal, and lists its values when an agent has read them.
    void revealAgain(const api::AccessRequest &request);
    void showSecretOf(const api::AccessRequest &request);
    void copyLink(const api::AccessRequest &request);
    void openDecision(QDialog *dialog);
    void refresh();

    /// Shows what the user did with the requests, and then follows their progress.
    void showAndFollow(const std::vector<api::AccessRequest> &requests, TextOfSeveral textOf);
    /// Shows what the user did, and then follows the request's progress.
    void showAndFollow(const api::AccessRequest &request, const QString &text);
    /// Only the response to a submission has this warning, so its notice stays until it is closed.
    void warnOfShownValue(const api::AccessRequest &request);
    void showNoticeForSeveral();
    void showProgress(const api::AccessRequest &before, const api::AccessRequest &now);
    void showSent(const api::AccessRequest &request);
    void showSentSeveral(const std::vector<api::AccessRequest> &requests);
    /// Shows a notice that links to the request, unless the detail already shows the same.
    void showNoticeFor(const api::AccessRequest &request, const ProgressText &progress,
                       Notice::Stay stay);
    /// True if the user can see the detail of that request.
    [[nodiscard]] bool isInDetail(const QUuid &id);

    Session &m_session;
    ProfileStore &m_store;
    Page &m_page;
    RequestDetail &m_detail;
    NameOf m_projectName;
    QHash<QString, QPushButton *> m_buttons;
    QTimer m_settling;
    /// Runs while the link says that it is copied.
    QTimer m_copied;
    RequestWatch m_watch;
    /// Those that the user has last decided or created at once.
    std::vector<api::AccessRequest> m_several;
    TextOfSeveral m_textOfSeveral = nullptr;
    QPointer<QDialog> m_decision;
    client::CallSlot m_repeatRevealCall{this};
    QUuid m_awaitedRepeatReveal;
};

} // namespace sb::console

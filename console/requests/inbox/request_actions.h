// The actions for the request in the detail pane, and the notices that follow them. The footer,
// shortcuts and context menu are all built from one list.
#pragma once

#include "console/pages/page.h"
#include "console/requests/inbox/request_detail.h"
#include "console/requests/inbox/request_watch.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "console/requests/text/decision_text.h"

namespace sb::console {

class UndoSetDialog;

class RequestActions final : public QObject
{
    Q_OBJECT

public:
    /// All arguments must outlive this object.
    RequestActions(const PageContext &context, Page &page, RequestDetail &detail,
                   NameOf projectName);

    /// Enables the shortcuts while `part` has the focus.
    void addKeysTo(QWidget &part);
    void fillMenu(QMenu &menu);
    /// Runs the action with that name, if it is possible now.
    void trigger(const QString &name);
    /// Briefly disables the decisions. Call it when the detail pane shows something that the user
    /// didn't choose.
    void settle();

    /// True while a dialog asks for a decision.
    [[nodiscard]] bool isDeciding() const { return m_decision && m_decision->isVisible(); }

    void openSubmit(SubmitRequestDialog *dialog);
    /// Opens the form for undoing a change. If it's one of a set's `members`, the form covers the
    /// whole set, because its secrets may only work together.
    void undo(const api::AccessRequest &change, const SetMembers &members = {});

Q_SIGNALS:
    /// The list may have changed. Also emitted after each of the next three signals.
    void changed();
    void sent(const sb::api::AccessRequest &request);
    void decided(const sb::api::AccessRequest &request);
    void decidedSeveral();
    /// The user wants to see the requests of a group or set one by one.
    void eachWanted();

private:
    /// What must be available for an action to be enabled. Server requires a signed-in, online
    /// session. Vote additionally waits for the pause that `settle` starts.
    enum class Needs { Nothing, Server, Vote };
    /// A Key action only has a shortcut. A Menu action is also in the menu, but not in the footer.
    enum class Placement { Key, Menu, Link, Button, Main };

    using Run = std::function<void(const api::AccessRequest &)>;

    struct Offer
    {
        QString name = {};
        QString text = {};
        /// Its tool tip.
        QString what = {};
        QKeySequence key = {};
        Run run = {};
        bool isShown = false;
        Needs needs = Needs::Server;
        Placement placement = Placement::Button;
    };

    using TextOfSeveral = std::function<QString(const std::vector<api::AccessRequest> &)>;

    /// Returns all actions in their current state for the displayed request, in footer order.
    [[nodiscard]] std::vector<Offer> offers();
    [[nodiscard]] std::vector<Offer> links(const api::AccessRequest &request);
    [[nodiscard]] std::vector<Offer> ownSteps(const api::AccessRequest &request);
    [[nodiscard]] std::vector<Offer> mainSteps(const api::AccessRequest &request);
    [[nodiscard]] bool isEnabled(const Offer &offer) const;
    void showFooter();

    /// Returns an action that opens the decision dialog for what the detail pane shows.
    [[nodiscard]] Run deciding(api::DecisionAction action, bool addsSimilar = false);
    void showDecided(api::DecisionAction action, std::vector<api::AccessRequest> requests);
    void comment(const api::AccessRequest &request);
    void endAccess(const api::AccessRequest &request);
    void confirmRemoval(const api::AccessRequest &request);
    void undoOnly(const api::AccessRequest &change);
    UndoSetDialog *undoSet(const SetMembers &members);
    void openUndo(UndoDialog *dialog);
    void requestAgain(const api::AccessRequest &request);
    void reveal(const api::AccessRequest &request);
    /// Asks the server to reveal the values again, and lists them once an agent has read them.
    void revealAgain(const api::AccessRequest &request);
    void showSecretOf(const api::AccessRequest &request);
    void copyLink(const api::AccessRequest &request);
    void openDecision(QDialog *dialog);
    void refresh();

    /// Shows what the user did with the requests, and then follows their progress.
    void showAndFollow(const std::vector<api::AccessRequest> &requests,
                       const TextOfSeveral &textOf);
    /// Shows what the user did, and then follows the request's progress.
    void showAndFollow(const api::AccessRequest &request, const QString &text);
    void showNoticeForSeveral();
    void showProgress(const api::AccessRequest &before, const api::AccessRequest &now);
    void showSent(const api::AccessRequest &request);
    void showSentSeveral(const std::vector<api::AccessRequest> &requests);
    /// Shows a notice that links to the request. The notice is omitted if the detail pane already
    /// shows that request's outcome.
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
    /// Runs while the “Copy link” button shows “Copied”.
    QTimer m_copied;
    RequestWatch m_watch;
    /// The requests that the user most recently decided or created together.
    std::vector<api::AccessRequest> m_several;
    TextOfSeveral m_textOfSeveral;
    QPointer<QDialog> m_decision;
    client::CallSlot m_repeatRevealCall{this};
    QUuid m_awaitedRepeatReveal;
};

} // namespace sb::console

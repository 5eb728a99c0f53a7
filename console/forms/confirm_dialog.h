// Confirmation of an action that cannot be undone. Enter does not confirm. For severe actions the
// user must type a name.
#pragma once

#include "console/forms/change_preview.h"
#include "console/forms/form_dialog.h"

#include <functional>

#include <QLineEdit>

namespace sb::console {

struct Confirmation
{
    QString title = {};
    /// Consequence of the action, in a sentence.
    QString what = {};
    /// Text of the button, with its mnemonic.
    QString action = {};
    /// Name that the user must type. Empty: no typing required.
    QString name = {};
    /// Draws the button as destructive.
    bool isDanger = true;
    /// With `isDanger`: Warning asks in amber, for something that is only doubtful.
    Tone tone = Tone::Bad;
    /// Both are set by `withEffect`.
    Session *session = nullptr;
    DryRunCalls calls = {};
};

/// Returns a question that also shows what the calls would do to the known secrets.
[[nodiscard]] Confirmation withEffect(Confirmation question, Session &session, DryRunCalls calls);

class ConfirmDialog final : public FormDialog
{
    Q_OBJECT

public:
    using Action = std::function<void(QObject *context, client::ResponseCallback<void>)>;

    /// `action` starts the call.
    ConfirmDialog(const Confirmation &confirmation, Action action, QWidget *parent = nullptr);

    /// Adds something that the user should know, above the buttons.
    void addNote(QWidget &note) { addBelowForm(note); }

    using FormDialog::addPreview;

protected:
    void send() override;

private:
    Action m_action;
};

} // namespace sb::console

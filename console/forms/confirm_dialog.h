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
    /// The name that the user must type to confirm. If empty, nothing has to be typed.
    QString name = {};
    /// Draws the button as destructive.
    bool isDanger = true;
    /// The tone used if `isDanger` is set. Choose Warning (amber) for an action that is merely
    /// questionable.
    Tone tone = Tone::Bad;
    /// The session and calls for the preview. `withEffect` sets both.
    Session *session = nullptr;
    DryRunCalls calls = {};
};

/// Returns `question` extended with a preview of how `calls` would affect the known secrets.
[[nodiscard]] Confirmation withEffect(Confirmation question, Session &session, DryRunCalls calls);

class ConfirmDialog final : public FormDialog
{
    Q_OBJECT

public:
    using Action = std::function<void(QObject *context, client::ResponseCallback<void>)>;

    /// `action` sends the API call once the user confirms.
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

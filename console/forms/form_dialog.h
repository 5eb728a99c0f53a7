// Base class for dialogs that submit a form. It provides fields with error messages, a progress
// indicator and a send button. Submitting with Enter can be disabled for dangerous actions.
#pragma once

#include "console/forms/fold.h"
#include "console/forms/form_frame.h"
#include "shared/client/call_slot.h"
#include "shared/client/idempotency_key.h"

#include <vector>

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPointer>
#include <QToolButton>
#include <QUuid>
#include <QVBoxLayout>

namespace sb::console {

class ChangePreview;
class Session;

class FormDialog : public FormFrame
{
    Q_OBJECT

public:
    /// What the Enter key does in the form. Ctrl+Enter always sends the form.
    enum class Enter { Sends, DoesNothing };

    FormDialog(const QString &title, const QString &sendText, Enter enter, QWidget *parent);
    ~FormDialog() override;

    [[nodiscard]] QString problem() const;

    /// If the current error says that the server is unavailable, replaces it with a note that the
    /// server is back.
    void noticeServerIsBack();

    void setVisible(bool isVisible) override;

Q_SIGNALS:
    /// The server has created the object with this ID.
    void made(const QUuid &id);

protected:
    /// The layout that the next row is added to.
    [[nodiscard]] QFormLayout &form() { return *m_form; }

    [[nodiscard]] QPushButton &sendButton() { return *m_send; }

    [[nodiscard]] client::CallSlot &call() { return m_call; }

    /// All attempts at one action share this key, so that a retry doesn't take effect twice.
    [[nodiscard]] client::IdempotencyKey &key() { return m_idempotencyKey; }

    /// Returns a callback for the call begun with `call().start()`. It closes the dialog on
    /// success, and shows the error otherwise.
    template <typename T> client::ResponseCallback<T> closing()
    {
        return m_call.ending<T>([this](const client::ApiResult<T> &response) {
            if (!response)
                return fail(response.error());
            if constexpr (requires { T::id; })
                Q_EMIT made(response->id);
            accept();
        });
    }

    /// Shows the error. The user can retry with the button.
    void fail(const client::ApiError &error);

    /// Adds a field below its label. The label becomes the field's accessible name and sets its
    /// mnemonic.
    void addRow(const QString &label, QWidget *field, const QString &hint = {});
    /// Adds a row for a member of the request body. Errors that the server reports for `pointer` (a
    /// JSON pointer) or below it are shown at the field.
    void addField(const QString &pointer, const QString &label, QWidget *field,
                  const QString &hint = {});
    /// Hides all rows, and the widgets added with `addBelowForm`.
    void hideForm();
    /// Shows or hides the row that contains `field`.
    void setFieldVisible(QWidget &field, bool isVisible);
    /// Puts links or a hint at the right end of the label's line. `field` must have been added with
    /// `addField`.
    void addBesideLabel(QWidget &field, const QList<QWidget *> &widgets);
    /// Starts a fold, which hides the following rows until the user opens it or one of them has an
    /// error. `tip` describes those rows.
    Fold &fold(const QString &tip, const QString &title = tr("Advanced"));
    /// Adds all following rows to a fold or layout that the caller has already placed.
    void continueIn(Fold &fold);
    void continueIn(QFormLayout &form);
    void setFieldsEnabled(bool areEnabled);
    /// Adds a note after the form's current content, describing what the send button will do.
    void addEffect(Tone tone, const QString &text);
    /// Adds a preview of the form's effect below it. The form isn't sent until the user has seen
    /// the preview.
    ChangePreview &addPreview(Session &session);
    void showProblem(const QString &text);
    /// Shows each error at its field. Errors without a field go to the banner.
    void showRefusal(const client::ApiError &error);
    /// Shows a local validation error at the field for `pointer`. Several fields can show errors at
    /// once.
    void showFault(const QString &pointer, const QString &what);
    void clearProblem();
    /// Clears a field's error after its input has changed. User input does this automatically,
    /// except in child widgets that the field created later.
    void forgetFault(const QWidget &field);
    /// If a call is running, asks the user to wait and returns true. Use it to keep the dialog open
    /// when the outcome of a change would otherwise go unseen.
    [[nodiscard]] bool asksToWait();

    /// Called when the user presses the button and no call is running.
    virtual void send() = 0;

    /// Sets the focus to the first enabled field, or to the dialog if there is none.
    void focusFirstField();

    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    friend class BoundFields;

    struct Field
    {
        QString pointer = {};
        QWidget *widget = nullptr;
        QLabel *fault = nullptr;
        /// The field's accessible description from before the error, which is restored afterwards.
        QString description = {};
    };

    /// Clears the error of `field` when the user edits `part`, which is the field itself or one of
    /// its children.
    void followInput(QWidget *part, const QWidget *field);
    void placeField(const QString &label, QWidget *field, const QString &hint, QLabel *fault);
    void sendIfSeen();
    void sendUnlessBlocked();
    void followCall(bool isRunning);
    /// Shows the error `what` at the field for `pointer`. Returns false if there is no such field.
    bool markField(const QString &pointer, const QString &what);
    static void unmark(const Field &field);
    void focusFirstMarked();
    /// Returns the layout and row number of `field`. The layout is nullptr if the field isn't in
    /// the form.
    [[nodiscard]] std::pair<QFormLayout *, int> rowOfField(const QWidget &field) const;

    std::vector<Field> m_fields;
    Enter m_enter;
    client::CallSlot m_call{this};
    client::IdempotencyKey m_idempotencyKey;
    QFormLayout *m_form;
    std::vector<QFormLayout *> m_forms{m_form};
    QPushButton *m_send;
    ChangePreview *m_preview = nullptr;
    /// The user pressed the send button before the preview arrived.
    bool m_isSendWaiting = false;
    bool m_isServerAway = false;
    /// The widget that had the focus when the running call began.
    QPointer<QWidget> m_focusBefore;
};

} // namespace sb::console

// Base of dialogs that send a form. It provides the fields with their errors, progress and a send
// button. Enter can be disabled for dangerous actions.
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
    /// Effect of the Enter key in the form. Ctrl+Enter always sends it.
    enum class Enter { Sends, DoesNothing };

    FormDialog(const QString &title, const QString &sendText, Enter enter, QWidget *parent);
    ~FormDialog() override;

    [[nodiscard]] QString problem() const;

    /// Replaces an error that says that the server is away.
    void noticeServerIsBack();

    void setVisible(bool isVisible) override;

Q_SIGNALS:
    /// The server has created the object with this ID.
    void made(const QUuid &id);

protected:
    /// The layout that gets the next row.
    [[nodiscard]] QFormLayout &form() { return *m_form; }

    [[nodiscard]] QPushButton &sendButton() { return *m_send; }

    [[nodiscard]] client::CallSlot &call() { return m_call; }

    /// Same key for all attempts at one action, so that a retry has no second effect.
    [[nodiscard]] client::IdempotencyKey &key() { return m_idempotencyKey; }

    /// Returns the callback of the call that `call().start()` began. Closes the dialog after a
    /// success.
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
    /// Hides all rows and the widgets of `addBelowForm`.
    void hideForm();
    /// Shows or hides the row of that field.
    void setFieldVisible(QWidget &field, bool isVisible);
    /// Puts a button to the right of a field of `addField`.
    void addBeside(QWidget &field, QPushButton &button);
    /// Puts links or a hint at the right end of the label's line, for a field of `addField`.
    void addBesideLabel(QWidget &field, const QList<QWidget *> &widgets);
    /// The rows that follow are hidden, until the user opens the fold or one of them has an error.
    /// `tip` says what they are.
    Fold &fold(const QString &tip, const QString &title = tr("Advanced"));
    /// The rows that follow go into a fold or a layout that the caller has placed.
    void continueIn(Fold &fold);
    void continueIn(QFormLayout &form);
    void setFieldsEnabled(bool areEnabled);
    /// Says what the button causes, in a note after all that the form has so far.
    void addEffect(Tone tone, const QString &text);
    /// Adds the effect of the form below it. The form is not sent before the user has seen that.
    ChangePreview &addPreview(Session &session);
    void showProblem(const QString &text);
    /// Shows each error at its field. Errors without a field go to the banner.
    void showRefusal(const client::ApiError &error);
    /// Shows an error of the local validation at the field of `pointer`. Several fields may have
    /// one.
    void showFault(const QString &pointer, const QString &what);
    void clearProblem();
    /// Removes the error at a field whose input has changed. Input by the user does this by itself,
    /// except in parts that the field has added later.
    void forgetFault(const QWidget &field);
    /// Returns true and says so while a call is running. For changes that nobody would see after
    /// the dialog has closed.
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
        /// Accessible description of the field without an error.
        QString description = {};
    };

    /// `part` is the field itself or a widget in it.
    void followInput(QWidget *part, const QWidget *field);
    void placeField(const QString &label, QWidget *field, const QString &hint, QLabel *fault);
    void sendIfSeen();
    void sendUnlessDead();
    void followCall(bool isRunning);
    /// Returns false when no field has that pointer.
    bool markField(const QString &pointer, const QString &what);
    static void unmark(const Field &field);
    void focusFirstMarked();
    /// Returns the layout and the number of the row, or nullptr if the form does not have it.
    [[nodiscard]] std::pair<QFormLayout *, int> rowOfField(const QWidget &field) const;

    std::vector<Field> m_fields;
    Enter m_enter;
    client::CallSlot m_call{this};
    client::IdempotencyKey m_idempotencyKey;
    QFormLayout *m_form;
    std::vector<QFormLayout *> m_forms{m_form};
    QPushButton *m_send;
    ChangePreview *m_preview = nullptr;
    /// The user has pressed the button before the preview was there.
    bool m_isSendWaiting = false;
    bool m_isServerAway = false;
    /// Focus when the running call began.
    QPointer<QWidget> m_focusBefore;
};

} // namespace sb::console

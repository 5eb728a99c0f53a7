// Base of dialogs that send a form. It provides a heading, the form, an error banner, progress and
// a send button. Enter can be disabled for dangerous actions. With the window flag Qt::Widget, the
// form is a part of another window.
#pragma once

#include "console/forms/form_area.h"
#include "console/forms/plain_dialog.h"
#include "console/widgets/banner.h"
#include "console/widgets/busy_bar.h"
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

class FormDialog : public PlainDialog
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
    /// In another window, the form is as high as its content.
    [[nodiscard]] QSize sizeHint() const override;
    /// False in another window, whose layout then uses `sizeHint`.
    [[nodiscard]] bool hasHeightForWidth() const override;

Q_SIGNALS:
    /// The server has created the object with this ID.
    void made(const QUuid &id);

protected:
    [[nodiscard]] QVBoxLayout &column() { return m_area->column(); }

    [[nodiscard]] QFormLayout &form() { return *m_form; }

    [[nodiscard]] QPushButton &sendButton() { return *m_send; }

    [[nodiscard]] QDialogButtonBox &buttons() { return *m_buttons; }

    [[nodiscard]] client::CallSlot &call() { return m_call; }

    /// Same key for all attempts at one action, so that a retry has no second effect.
    [[nodiscard]] client::IdempotencyKey &key() { return m_idempotencyKey; }

    /// Returns the callback of the call that `call().start()` began. Closes the dialog after a
    /// success.
    template <typename T> client::PeopleCallback<T> closing()
    {
        return m_call.ending<T>([this](const client::ApiResult<T> &answer) {
            if (!answer)
                return fail(answer.error());
            if constexpr (requires { T::id; })
                Q_EMIT made(answer->id);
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
    /// The rows that follow are hidden under “Advanced”, until the user opens it or one of them has
    /// an error. `tip` says what they are.
    void fold(const QString &tip);
    void setFieldsEnabled(bool areEnabled);
    /// Adds a widget above the buttons, where it stays visible while the form scrolls.
    void addBelowForm(QWidget &widget);
    /// Says what the button causes, in a note after all that the form has so far.
    void addEffect(Tone tone, const QString &text);
    /// Adds the effect of the form below it. The form is not sent before the user has seen that.
    ChangePreview &addPreview(Session &session);
    void setHeading(const QString &text);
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

    /// Resizes the dialog to its content, limited by the screen. Call it after the content changed.
    void fit();

    /// Sets the focus to the first enabled field, or to the dialog if there is none.
    void focusFirstField();

    bool event(QEvent *event) override;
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
    [[nodiscard]] int heightNeeded() const;
    void setHeight(int height);
    /// Grows the dialog when its content has become higher.
    void growWithContent();
    void sendIfSeen();
    void sendUnlessDead();
    void followCall(bool isRunning);
    /// Returns false when no field has that pointer.
    bool markField(const QString &pointer, const QString &what);
    static void unmark(const Field &field);
    void focusFirstMarked();
    /// Returns -1 if the form does not have it.
    [[nodiscard]] int rowOfField(const QWidget &field) const;
    void showFormRow(int row, bool isVisible);
    void showFolded(bool areShown);

    std::vector<Field> m_fields;
    Enter m_enter;
    int m_contentHeight = 0;
    client::CallSlot m_call{this};
    client::IdempotencyKey m_idempotencyKey;
    FormArea *m_area;
    QLabel *m_heading;
    QFormLayout *m_form;
    Banner *m_problem;
    BusyBar *m_busy;
    QDialogButtonBox *m_buttons;
    QPushButton *m_send;
    std::vector<QWidget *> m_belowForm;
    ChangePreview *m_preview = nullptr;
    /// The user has pressed the button before the preview was there.
    bool m_isSendWaiting = false;
    QToolButton *m_fold = nullptr;
    int m_firstFoldedRow = 0;
    bool m_isServerAway = false;
    /// Focus when the running call began.
    QPointer<QWidget> m_focusBefore;
};

} // namespace sb::console

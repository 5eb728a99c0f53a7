#include "console/forms/confirm_dialog.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

Confirmation withEffect(Confirmation question, Session &session, DryRunCalls calls)
{
    question.session = &session;
    question.calls = std::move(calls);
    return question;
}

ConfirmDialog::ConfirmDialog(const Confirmation &confirmation, Action action, QWidget *parent)
    : FormDialog(confirmation.title, confirmation.action, Enter::DoesNothing, parent),
      m_action(std::move(action))
{
    setObjectName(u"confirmDialog"_s);
    if (confirmation.isDanger && confirmation.tone == Tone::Bad)
        setTone(sendButton(), u"danger"_s);
    if (!confirmation.name.isEmpty()) {
        auto *name = new QLineEdit(this);
        name->setObjectName(u"name"_s);
        addRow(tr("&Name"), name, tr("Enter “%1” to confirm.").arg(oneLine(confirmation.name)));
        sendButton().setEnabled(false);
        connect(name, &QLineEdit::textChanged, this,
                [this, wanted = confirmation.name](const QString &typed) {
                    sendButton().setEnabled(typed == wanted && !call().isRunning());
                });
        name->setFocus();
    } else if (confirmation.isDanger) {
        // Focus Cancel, so that accidentally pressing a key twice doesn't confirm.
        buttons().button(QDialogButtonBox::Cancel)->setFocus();
    } else {
        sendButton().setFocus();
    }
    if (!confirmation.what.isEmpty())
        addEffect(confirmation.isDanger ? confirmation.tone : Tone::Info, confirmation.what);
    if (confirmation.session) {
        ChangePreview &preview = addPreview(*confirmation.session);
        preview.follow(confirmation.calls);
        preview.hurry();
    }
}

void ConfirmDialog::send()
{
    QObject *context = call().start();
    m_action(context, closing<void>());
}

} // namespace sb::console

#include "moc_confirm_dialog.cpp"

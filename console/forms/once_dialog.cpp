#include "console/forms/once_dialog.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

OnceDialog::OnceDialog(Session &session, const QString &title, const QString &sendText,
                       QWidget *parent)
    : FormDialog(title, sendText, Enter::Sends, parent), m_session(session),
      m_result(new QWidget(this)), m_warning(new Banner(m_result)), m_tools(new QVBoxLayout),
      m_what(makeLabel(TextRole::Body, {}, m_result)), m_secret(new SecretReveal(m_result)),
      m_stored(new QCheckBox(tr("I have s&tored the secret"), m_result))
{
    auto *inside = new QVBoxLayout(m_result);
    inside->setContentsMargins(0, 0, 0, 0);
    inside->setSpacing(spacing::one);
    m_warning->show(Tone::Warning,
                    tr("This secret is shown only once. Store it before you close this window."));
    m_what->setWordWrap(true);
    m_stored->setObjectName(u"stored"_s);
    m_stored->setToolTip(tr("Required before you can close this window"));
    inside->addWidget(m_warning);
    inside->addWidget(m_what);
    inside->addWidget(m_secret);
    m_tools->setSpacing(spacing::one);
    inside->addLayout(m_tools);
    inside->addWidget(m_stored);
    m_result->hide();
    column().addWidget(m_result, 1);
    connect(m_stored, &QCheckBox::toggled, this, [this](bool isStored) {
        buttons().button(QDialogButtonBox::Cancel)->setEnabled(isStored);
    });
    connect(m_secret, &SecretReveal::saved, this, &OnceDialog::setStored);
    connect(m_secret, &SecretReveal::forgotten, this, [this] {
        m_stored->setChecked(true);
        m_result->hide();
        showProblem(tr("The console was locked and has deleted the secret. If you have not stored "
                       "it, revoke it and create a new one."));
    });
}

void OnceDialog::addTool(QWidget *tool)
{
    m_tools->addWidget(tool, 0,
                       qobject_cast<QPushButton *>(tool) ? Qt::AlignLeft : Qt::Alignment());
}

void OnceDialog::setWarning(const QString &warning, const QString &stored)
{
    m_warning->show(Tone::Warning, warning);
    m_stored->setText(stored);
}

void OnceDialog::showSecret(const QString &name, const QString &what, core::SecretBytes secret)
{
    m_isShowing = true;
    clearProblem();
    hideForm();
    m_what->setText(what);
    m_secret->show(name, std::move(secret));
    m_result->show();
    sendButton().hide();
    QPushButton *close = buttons().button(QDialogButtonBox::Cancel);
    close->setText(tr("Close"));
    close->setToolTip(tr("The secret cannot be shown again"));
    close->setEnabled(false);
    focusFirstField();
    fit();
    if (m_session.state() == Session::State::Locked)
        m_secret->forget();
}

void OnceDialog::reject()
{
    // The secret is shown only once. Closing now would lose it.
    if (call().isRunning())
        return showProblem(tr("The secret is on its way. Wait for it."));
    if (m_isShowing && !m_stored->isChecked())
        return showProblem(
            tr("Store it first, then select “%1”.").arg(m_stored->text().remove(u'&')));
    FormDialog::reject();
}

void OnceDialog::done(int result)
{
    m_secret->wipe();
    FormDialog::done(result);
}

} // namespace sb::console

#include "moc_once_dialog.cpp"

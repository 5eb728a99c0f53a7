// The part of SubmitRequestDialog that sends its form for several secrets.
#include "console/requests/batch_text.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "shared/api/alike_requests.h"
#include "shared/api/store_rules.h"

#include <memory>

namespace sb::console {

using namespace Qt::StringLiterals;

void SubmitRequestDialog::offerSeveral(QBoxLayout &row)
{
    auto *another = new QPushButton(icon(u"add"_s), tr("Add a&nother secret"), this);
    another->setObjectName(u"anotherSecret"_s);
    another->setToolTip(tr("Keeps this secret in a list. Each gets a request of its own"));
    another->setAutoDefault(false);
    row.addWidget(another);
    column().insertWidget(column().indexOf(&row) + 1, m_several);
    connect(another, &QPushButton::clicked, this, [this, another] {
        if (call().isRunning() || waitsForName([another] { another->click(); }))
            return;
        if (m_secret->text().trimmed().isEmpty())
            return showFault(u"/target_secret_ref"_s, tr("Enter the path of the secret."));
        if (listSecret())
            m_secret->setFocus();
    });
    connect(m_secret, &QLineEdit::textChanged, this, &SubmitRequestDialog::countSecrets);
    connect(m_several, &SecretList::changed, this, [this] {
        countSecrets();
        fit();
    });
    connect(m_several, &SecretList::ended, this, &SubmitRequestDialog::endSeveral);
}

bool SubmitRequestDialog::listSecret()
{
    if (m_secret->text().trimmed().isEmpty())
        return true;
    if (!m_several->add(draft(), listedPlaceText())) {
        showFault(u"/target_secret_ref"_s,
                  tr("You can request at most %1 secrets at once.").arg(api::maxAtOnce));
        return false;
    }
    m_sender.noteMeant(typedPath());
    m_secret->clear();
    forgetChoice();
    return true;
}

void SubmitRequestDialog::countSecrets()
{
    if (m_corrected)
        return;
    const qsizetype count =
        m_several->missing().size() + (m_secret->text().trimmed().isEmpty() ? 0 : 1);
    if (m_patch->isChecked())
        sendButton().setText(count > 1 ? tr("Request %1 &changes").arg(count)
                                       : tr("Request &change"));
    else
        sendButton().setText(count > 1 ? tr("Re&quest %1 reads").arg(count) : tr("Re&quest read"));
}

void SubmitRequestDialog::submitSeveral(std::vector<client::PatchValue> values)
{
    if (!listSecret())
        return;
    // All get the form as it is now, even if the user goes on typing.
    const auto kept = std::make_shared<std::vector<client::PatchValue>>(std::move(values));
    m_several->submitEach(draft(), [this, kept, isPatch = m_patch->isChecked(), keys = keysToRead(),
                                    isWhole = isWholeValue()](
                                       client::RequestDraft each, const QString &key,
                                       QObject *context,
                                       const client::PeopleCallback<api::AccessRequest> &done) {
        if (isWhole)
            each.targetProviderConfig.insert(api::wholeValueOption, true);
        m_sender.send(each, {.values = isPatch ? kept : nullptr, .keys = keys}, key, context, done);
    });
}

void SubmitRequestDialog::endSeveral(const std::vector<api::AccessRequest> &created)
{
    if (!created.empty())
        Q_EMIT submittedSeveral(created);
    if (const QStringList missing = m_several->missing(); !missing.isEmpty())
        return showProblem(
            tr("Not all requests were created. The list says what has happened to %1.")
                .arg(someSecretsText(missing)));
    endAsSent();
}

void SubmitRequestDialog::reject()
{
    // Otherwise nobody would learn which requests exist, and an order would not be kept.
    if ((m_several->isEmpty() && !m_sender.hasSigned()) || !asksToWait())
        FormDialog::reject();
}

} // namespace sb::console

#include "console/requests/fields/secret_list.h"

#include "console/requests/text/decision_text.h"
#include "console/session/error_text.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/widgets/text_block.h"
#include "shared/client/call_series.h"
#include "shared/client/request_api.h"

#include <algorithm>

#include <QGridLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::RequestDraft;

namespace {

/// Returns references to the draft's fields that identify its secret.
template <typename Draft> auto secretIn(Draft &draft)
{
    return std::tie(draft.targetSecretRef, draft.targetProviderType, draft.targetProviderConfig,
                    draft.clusterName, draft.unnamedStore);
}

} // namespace

QString submissionResult(const client::ApiResult<api::AccessRequest> &response)
{
    if (response)
        return submissionNotice(*response);
    // An earlier attempt has already created a request, as the error message explains.
    if (response.error().error.code == core::ErrorCode::IdempotencyMismatch)
        return problemText(response.error());
    const QString text =
        client::mayHaveWorked(response.error())
            ? tr("The request may not have been created. You can submit it again. %1")
            : tr("No request was created. %1");
    return text.arg(problemText(response.error()));
}

RequestDraft draftFor(const RequestDraft &secret, RequestDraft form)
{
    secretIn(form) = secretIn(secret);
    return form;
}

SecretList::SecretList(client::CallSlot &call, QWidget *parent)
    : QWidget(parent), m_call(call), m_hint(makeLabel(TextRole::Muted, {}, this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    m_hint->setWordWrap(true);
    column->addWidget(m_hint);
    showHint(false);
    hide();
}

void SecretList::showHint(bool isSet, const QString &remark)
{
    m_hint->setText(tr("%1, with the same reason, keys and entered values. Random values will "
                       "differ for each secret. %2")
                        .arg(isSet ? tr("The secrets will be requested as one set")
                                   : tr("A separate request will be created for each secret"),
                             remark)
                        .trimmed());
}

void SecretList::showProblemAt(std::size_t index, const QString &text)
{
    for (std::size_t at = 0; at < m_entries.size(); ++at) {
        QLabel &result = *m_entries[at].result;
        result.setText(at == index ? text : QString());
        setTone(result, u"bad"_s);
        result.setVisible(at == index);
    }
}

bool SecretList::add(const RequestDraft &secret, const QString &placeText,
                     const KnownEnvironment &environment)
{
    if (std::any_of(m_entries.begin(), m_entries.end(),
                    [&](const Entry &each) { return secretIn(each.secret) == secretIn(secret); }))
        return true;
    if (m_entries.size() == api::maxSetSize)
        return false;
    auto *row = new QWidget(this);
    auto *name = new TextBlock(tr("Secret"), row);
    name->setIsName(true);
    name->setSentence(u"%1  (%2)"_s.arg(secret.targetSecretRef, placeText));
    const Entry entry{.secret = secret,
                      .placeText = placeText,
                      .environment = environment,
                      .row = row,
                      .result = makeLabel(TextRole::Body, {}, row),
                      .remove = new QToolButton(row)};
    entry.result->setObjectName(u"result-"_s + secret.targetSecretRef);
    entry.result->setWordWrap(true);
    entry.result->hide();
    entry.remove->setObjectName(u"remove-"_s + secret.targetSecretRef);
    entry.remove->setIcon(icon(u"delete"_s));
    entry.remove->setAccessibleName(tr("Remove %1").arg(oneLine(secret.targetSecretRef)));
    entry.remove->setToolTip(tr("Don't create a request for this secret"));
    connect(entry.remove, &QToolButton::clicked, this, [this, row] { removeRow(row); });
    auto *grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(0);
    grid->addWidget(name, 0, 0, Qt::AlignVCenter);
    grid->addWidget(entry.remove, 0, 1);
    grid->addWidget(entry.result, 1, 0, 1, 2);
    layout()->addWidget(row);
    m_entries.push_back(entry);
    show();
    Q_EMIT changed();
    return true;
}

bool SecretList::sharesEnvironment(KnownEnvironment other) const
{
    for (const Entry &entry : m_entries) {
        if (other.name.isEmpty())
            other = entry.environment;
        else if (!entry.environment.name.isEmpty() && entry.environment != other)
            return false;
    }
    return true;
}

void SecretList::removeRow(QWidget *row)
{
    if (m_call.isRunning())
        return;
    std::erase_if(m_entries, [row](const Entry &each) { return each.row == row; });
    row->hide();
    row->deleteLater();
    setVisible(!isEmpty());
    Q_EMIT changed();
}

std::vector<RequestDraft> SecretList::secrets() const
{
    std::vector<RequestDraft> all;
    all.reserve(m_entries.size());
    for (const Entry &entry : m_entries)
        all.push_back(entry.secret);
    return all;
}

void SecretList::clear()
{
    for (const Entry &entry : std::exchange(m_entries, {}))
        delete entry.row;
    hide();
    Q_EMIT changed();
}

QJsonArray SecretList::saved() const
{
    QJsonArray all;
    for (const Entry &entry : m_entries) {
        const RequestDraft &secret = entry.secret;
        if (!entry.isCreated)
            all.append(QJsonObject{{u"secret"_s, secret.targetSecretRef},
                                   {u"provider"_s, secret.targetProviderType},
                                   {u"options"_s, secret.targetProviderConfig},
                                   {u"cluster"_s, secret.clusterName.value_or(QString())},
                                   {u"unnamed"_s, secret.unnamedStore.value_or(false)},
                                   {u"text"_s, entry.placeText}});
    }
    return all;
}

void SecretList::restore(const QJsonArray &saved)
{
    const auto ifSet = [](const QString &text) {
        return text.isEmpty() ? std::nullopt : std::optional(text);
    };
    for (const QJsonValue one : saved) {
        RequestDraft secret;
        secret.targetSecretRef = one[u"secret"].toString();
        secret.targetProviderType = one[u"provider"].toString();
        secret.targetProviderConfig = one[u"options"].toObject();
        secret.clusterName = ifSet(one[u"cluster"].toString());
        if (one[u"unnamed"].toBool())
            secret.unnamedStore = true;
        if (!add(secret, one[u"text"].toString()))
            return;
    }
}

QStringList SecretList::missing() const
{
    QStringList paths;
    for (const Entry &entry : m_entries) {
        if (!entry.isCreated)
            paths.append(entry.secret.targetSecretRef);
    }
    return paths;
}

void SecretList::submitEach(const RequestDraft &form, const Submit &submit)
{
    for (const Entry &entry : m_entries) {
        // The response replaces this text.
        if (!entry.isCreated) {
            entry.result->setText(tr("Not sent yet."));
            setTone(*entry.result, {});
            entry.result->show();
        }
    }
    submitFrom(0, form, submit);
}

void SecretList::submitFrom(std::size_t at, const RequestDraft &form, const Submit &submit)
{
    while (at < m_entries.size() && m_entries[at].isCreated)
        ++at;
    if (at == m_entries.size()) {
        Q_EMIT changed();
        Q_EMIT ended(std::exchange(m_created, {}));
        return;
    }
    QObject *context = m_call.start();
    submit(draftFor(m_entries[at].secret, form), m_entries[at].key.text(), context,
           m_call.ending<api::AccessRequest>(
               [this, at, form, submit](const client::ApiResult<api::AccessRequest> &response) {
                   takeResponse(m_entries[at], response);
                   const bool isOver = !response && client::endsSeries(response.error());
                   submitFrom(isOver ? m_entries.size() : at + 1, form, submit);
               }));
}

void SecretList::takeResponse(Entry &entry, const client::ApiResult<api::AccessRequest> &response)
{
    setTone(*entry.result, response && !hasFailed(*response) ? u"good"_s : u"bad"_s);
    entry.result->setText(submissionResult(response));
    if (!response)
        return entry.key.follow(response.error());
    entry.isCreated = true;
    entry.remove->hide();
    m_created.push_back(*response);
}

} // namespace sb::console

#include "moc_secret_list.cpp"

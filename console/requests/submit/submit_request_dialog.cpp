#include "console/requests/submit/submit_request_dialog.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QHBoxLayout>
#include <QMessageBox>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;
using client::RequestDraft;

namespace {

/// The server describes errors of keys by three members, which share one field here.
client::ApiError withOneMemberForKeys(client::ApiError error)
{
    for (core::ErrorDetail &detail : error.error.details) {
        for (const QLatin1StringView member : {"/key_values_b64"_L1, "/target_keys"_L1}) {
            if (detail.pointer.startsWith(member))
                detail.pointer.replace(0, member.size(), u"/key_values"_s);
        }
        // The text of the error begins with the rest of the pointer.
        if (detail.pointer.endsWith("/generate/alphabet"_L1))
            detail.pointer.replace(u"/generate/alphabet"_s, u" (%1)"_s.arg(tr("characters")));
    }
    return error;
}

/// True if a field under “Advanced” has an error.
bool isAboutPlace(const client::ApiError &error)
{
    const auto &details = error.error.details;
    return std::any_of(details.begin(), details.end(), [](const core::ErrorDetail &detail) {
        return detail.pointer.startsWith("/target_provider"_L1) ||
               detail.pointer == "/cluster_name"_L1 || detail.pointer == "/project_id"_L1 ||
               detail.pointer == "/environment"_L1;
    });
}

/// Its key leaves the focus in the field that the user is typing in.
class KindButton final : public QRadioButton
{
public:
    using QRadioButton::QRadioButton;

protected:
    bool event(QEvent *event) override
    {
        if (event->type() != QEvent::Shortcut)
            return QRadioButton::event(event);
        click();
        return true;
    }
};

} // namespace

SubmitRequestDialog::SubmitRequestDialog(Session &session, ProfileStore &store, QWidget *parent)
    : FormDialog(tr("Create request"), tr("Request &change"), Enter::DoesNothing, parent),
      m_session(session), m_store(store), m_directory(session),
      m_patch(new KindButton(tr("Chan&ge values"), this)),
      m_read(new KindButton(tr("Rea&d values"), this)), m_secret(new SecretPicker(this)),
      m_placeText(makeLabel(TextRole::Muted, {}, this)), m_justification(new QPlainTextEdit(this)),
      m_advanced(new QToolButton(this)), m_place(session, m_directory, this),
      m_what(new QStackedWidget(this)), m_values(new KeyValueEditor(this)),
      m_names(new QPlainTextEdit(this)),
      m_draftView(u"submit/draft/"_s + core::toText(session.user().id))
{
    setObjectName(u"submitRequestDialog"_s);
    makeFields();
    connect(m_patch, &QRadioButton::toggled, this, &SubmitRequestDialog::followKind);
    connect(&m_place, &PlaceFields::changed, this, &SubmitRequestDialog::followPlace);
    connect(&m_place, &PlaceFields::typed, this, [this] { m_isPlaceOfPath = false; });
    connect(m_values, &KeyValueEditor::noticeRaised, this,
            [this](const QString &text) { showProblem(text); });
    connect(m_values, &KeyValueEditor::edited, this, [this] { forgetFault(*m_what); });
    // A secret that is chosen from the list is not typed.
    connect(m_secret, &QLineEdit::textChanged, this, [this] { forgetFault(*m_secret); });
    connect(m_secret, &SecretPicker::searchWanted, this, &SubmitRequestDialog::search);
    connect(m_secret, &SecretPicker::secretChosen, this, &SubmitRequestDialog::choose);
    connect(m_secret, &QLineEdit::textEdited, this, &SubmitRequestDialog::forgetChoice);
    connect(m_secret, &QLineEdit::editingFinished, this, &SubmitRequestDialog::explainPlace);
    connect(m_secret, &QLineEdit::editingFinished, this, [this] { resolveName({}); });
    connect(&m_directory, &NameDirectory::changed, this, &SubmitRequestDialog::explainPlace);
    m_patch->setChecked(true);
    m_directory.refresh(NameDirectory::Kind::Projects);
    m_place.offerServedProviders([this] { return !m_secret->text().isEmpty(); });
    restoreDraft();
    followKind();
    followPlace();
    m_secret->setFocus();
}

SubmitRequestDialog::~SubmitRequestDialog()
{
    // The field loses the focus when it is deleted, and signals that.
    m_secret->disconnect(this);
    const bool isUnused = m_isGiven && m_justification->toPlainText().isEmpty() &&
                          m_values->keys().isEmpty() && m_several->isEmpty();
    if (!m_isSent && !isUnused && !m_corrected)
        keepDraft();
}

void SubmitRequestDialog::makeFields()
{
    auto *kind = new QHBoxLayout;
    kind->setSpacing(spacing::two);
    kind->addWidget(m_patch);
    kind->addWidget(m_read);
    kind->addStretch(1);
    column().insertLayout(1, kind);
    offerSeveral(*kind);
    m_patch->setToolTip(tr("An agent writes the values after approval"));
    m_read->setToolTip(tr("After approval, you can reveal each value once"));
    m_secret->setObjectName(u"secret"_s);
    m_secret->setToolTip(tr("Path in the secret store, such as shop/database"));
    if (!m_session.may(model::permissions::secretList))
        m_secret->offerNoList();
    m_placeText->setObjectName(u"place"_s);
    m_placeText->setWordWrap(true);
    m_justification->setObjectName(u"justification"_s);
    m_justification->setTabChangesFocus(true);
    m_justification->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    m_justification->setPlaceholderText(tr("Why you need this. Approvers read it."));
    m_justification->setToolTip(m_justification->placeholderText());
    addField(u"/target_secret_ref"_s, tr("Secre&t"), m_secret);
    form().addRow(QString(), m_placeText);
    addField(u"/justification"_s, tr("Re&ason"), m_justification);
    m_hint->setObjectName(u"justificationHint"_s);
    m_hint->setWordWrap(true);
    form().addRow(QString(), m_hint);
    makeKeys();
    makeLockBanner();
    makePreview();
    addField(u"/not_before"_s, tr("Not &before"), m_later);
    m_due->setObjectName(u"due"_s);
    m_due->setPlaceholderText(tr("Optional. When the new values expire, as YYYY-MM-DD"));
    m_due->setToolTip(tr("The secret comes due on this day. Leave empty to keep its date or rule"));
    addField(u"/due_at"_s, tr("Next d&ue"), m_due);
    addField(u"/access_seconds"_s, tr("Acce&ss"), m_access);
    makePlaceFields();
    column().addStretch(1);
}

void SubmitRequestDialog::makeKeys()
{
    m_names->setObjectName(u"names"_s);
    m_names->setTabChangesFocus(true);
    m_names->setPlaceholderText(tr("One key per line. Leave empty for all keys."));
    m_names->setFixedHeight(fontMetrics().height() * 5 + spacing::two);
    m_names->setAccessibleName(tr("Keys to read"));
    m_names->setAccessibleDescription(m_names->placeholderText());
    // QStackedWidget ignores the fixed height of its pages, but not that of a layout.
    for (QWidget *field : std::initializer_list<QWidget *>{m_values, m_names}) {
        auto *holder = new QWidget(this);
        auto *inside = new QVBoxLayout(holder);
        inside->setContentsMargins(0, 0, 0, 0);
        inside->addWidget(field);
        inside->addStretch(1);
        holder->setFocusProxy(field);
        m_what->addWidget(holder);
    }
    addField(u"/key_values"_s, tr("Keys"), m_what);
    m_whole->setObjectName(u"wholeValue"_s);
    m_whole->setText(tr("Replace the w&hole secret with the value of the key “value”"));
    m_whole->setToolTip(tr("For a key file in AWS. No other key of the secret stays"));
    addField(u"/target_provider_config/wholeValue"_s, {}, m_whole);
}

void SubmitRequestDialog::makePlaceFields()
{
    m_advanced->setObjectName(u"advanced"_s);
    m_advanced->setText(tr("Advanced"));
    m_advanced->setToolTip(tr("Shows provider, mount, store, project and environment"));
    m_advanced->setCheckable(true);
    m_advanced->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    form().addRow(m_advanced);
    m_firstAdvancedRow = form().rowCount();
    for (const PlaceFields::Row &row : m_place.rows())
        addField(row.pointer, row.label, row.field);
    connect(m_advanced, &QToolButton::toggled, this, &SubmitRequestDialog::showAdvanced);
    showAdvanced(false);
}

void SubmitRequestDialog::showAdvanced(bool isShown)
{
    m_advanced->setArrowType(isShown ? Qt::DownArrow : Qt::RightArrow);
    for (int row = m_firstAdvancedRow; row < form().rowCount(); ++row)
        form().setRowVisible(row, isShown);
    // The form also shows the labels of errors that do not exist.
    for (QLabel *label : findChildren<QLabel *>()) {
        if (label->objectName().startsWith("fault"_L1) && label->text().isEmpty())
            label->hide();
    }
}

void SubmitRequestDialog::followKind()
{
    m_what->setCurrentIndex(m_patch->isChecked() ? 0 : 1);
    m_what->setFocusProxy(m_what->currentWidget());
    setFieldVisible(*m_whole, offersWholeValue());
    setFieldVisible(*m_later, m_patch->isChecked());
    setFieldVisible(*m_due, m_patch->isChecked());
    setFieldVisible(*m_access, !m_patch->isChecked());
    countSecrets();
    // The error was about the other keys.
    forgetFault(*m_what);
}

void SubmitRequestDialog::followPlace()
{
    setFieldVisible(*m_whole, offersWholeValue());
    explainPlace();
}

bool SubmitRequestDialog::offersWholeValue() const
{
    return m_patch->isChecked() && m_place.provider() == api::typeWithWholeValues;
}

bool SubmitRequestDialog::isWholeValue() const
{
    return offersWholeValue() && m_whole->isChecked();
}

void SubmitRequestDialog::search(const QString &words)
{
    if (!m_session.may(model::permissions::secretList))
        return;
    m_session.apis().inventory.secrets(
        {.search = words, .status = u"present"_s}, {.limit = SecretPicker::maxSuggested}, m_search,
        [this](auto answer) {
            // Without suggestions, the user can type the path.
            if (!answer)
                return;
            const QString path = m_secret->text().trimmed();
            const bool isKnown =
                std::any_of(answer->items.begin(), answer->items.end(),
                            [&path](const api::DiscoveredSecret &each) {
                                return each.secretRef == path || each.secretName == path;
                            });
            m_unknownPath = isKnown ? QString() : path;
            m_isOffering = !answer->items.empty();
            m_secret->suggest(std::move(answer->items), std::cref(m_directory),
                              !m_place.hasPlace());
            explainPlace();
        });
}

void SubmitRequestDialog::choose(const api::DiscoveredSecret &secret)
{
    // The choice removes a prefix, without which the typed path is another secret.
    if (typedPath().empty())
        m_secret->forgetTyped();
    m_isPlaceOfPath = true;
    m_place.forgetTyped();
    m_unknownPath.clear();
    QJsonObject options;
    if (const QString mount = mountOf(secret); !mount.isEmpty())
        options.insert(u"kvMount"_s, mount);
    m_place.fill({.provider = secret.providerType,
                  .options = options,
                  .cluster = secret.clusterName,
                  .isStoreUnnamed = secret.clusterName.isEmpty(),
                  .project = secret.projectId ? core::toText(*secret.projectId) : QString(),
                  .environment = secret.environment.value_or(QString())});
}

void SubmitRequestDialog::forgetChoice()
{
    m_unknownPath.clear();
    if (std::exchange(m_isPlaceOfPath, false))
        m_place.fill({.provider = m_place.provider()});
    explainPlace();
}

void SubmitRequestDialog::explainPlace()
{
    const QString path = m_secret->text().trimmed();
    const QStringList parts = m_place.parts();
    if (!path.isEmpty() && path == m_unknownPath && m_isOffering && m_secret->hasFocus())
        m_placeText->setText(
            tr("Press Enter to choose the selected secret. You can also type a whole path."));
    else if (!path.isEmpty() && path == m_unknownPath)
        m_placeText->setText(
            tr("No agent has reported this path in “%1”. Check it, or set its place "
               "under “Advanced”.")
                .arg(parts.join(u" · "_s)));
    else if (!path.isEmpty())
        m_placeText->setText(parts.join(u" · "_s));
    else
        m_placeText->setText(
            m_session.may(model::permissions::secretList)
                ? tr("Choose a known secret to fill in its provider, store and environment.")
                : tr("Type the whole path. You can set its place under “Advanced”."));
}

void SubmitRequestDialog::startEmpty()
{
    clearFields();
    m_patch->setChecked(true);
    m_secret->clear();
    forgetChoice();
}

void SubmitRequestDialog::clearFields()
{
    m_isGiven = true;
    m_isPlaceOfPath = true;
    m_unknownPath.clear();
    m_justification->clear();
    m_names->clear();
    m_whole->setChecked(false);
    m_later->setTime({});
    m_due->clear();
    m_access->setSeconds({});
    m_values->setKeys({});
    m_several->clear();
}

RequestDraft SubmitRequestDialog::draft() const
{
    RequestDraft draft{{.justification = m_justification->toPlainText().trimmed(),
                        .targetSecretRef = m_secret->text().trimmed()}};
    m_place.writeTo(draft);
    draft.correctsId = m_corrected;
    if (!m_patch->isChecked())
        draft.accessSeconds = m_access->seconds();
    if (m_patch->isChecked())
        draft.dueAt = m_due->date();
    if (m_patch->isChecked() && m_later->time())
        draft.notBefore = *m_later->time();
    return draft;
}

QStringList SubmitRequestDialog::keysToRead() const
{
    QStringList names;
    for (const QString &line : m_names->toPlainText().split(u'\n', Qt::SkipEmptyParts)) {
        if (!line.trimmed().isEmpty())
            names.append(line.trimmed());
    }
    return names;
}

void SubmitRequestDialog::send()
{
    if (waitsForName([this] { sendButton().click(); }))
        return;
    const RequestDraft asked = draft();
    bool isComplete = true;
    // Marks all fields at once, so that the user does not meet the errors one by one.
    const auto refuse = [this, &isComplete](const QString &pointer, const QString &what) {
        showFault(pointer, what);
        isComplete = false;
    };
    if (asked.targetSecretRef.isEmpty() && m_several->isEmpty())
        refuse(u"/target_secret_ref"_s, tr("Enter the path of the secret."));
    if (m_patch->isChecked()) {
        if (const auto values = m_values->values(); !values)
            refuse(u"/key_values"_s, values.error().message);
        if (!m_later->time())
            refuse(u"/not_before"_s, m_later->time().error().message);
        if (!m_due->problem().isEmpty())
            refuse(u"/due_at"_s, m_due->problem());
    }
    if (!isComplete)
        return;
    if (m_patch->isChecked())
        sendPatch(asked);
    else
        sendRead(asked);
}

client::PeopleCallback<api::AccessRequest> SubmitRequestDialog::answered()
{
    return call().ending<api::AccessRequest>([this](ApiResult<api::AccessRequest> answer) {
        if (!answer) {
            // The user must see the field with the error.
            if (isAboutPlace(answer.error()))
                m_advanced->setChecked(true);
            return fail(withOneMemberForKeys(answer.error()));
        }
        Q_EMIT submitted(*answer);
        endAsSent();
    });
}

void SubmitRequestDialog::endAsSent()
{
    m_isSent = true;
    m_preview->stop();
    // A request that began with a given secret has not used the draft.
    if (!m_isGiven)
        m_store.setLayout(m_draftView, {});
    m_values->wipe();
    accept();
}

void SubmitRequestDialog::sendPatch(const RequestDraft &asked)
{
    const QStringList empty = m_values->keysWithoutValue();
    if (empty.isEmpty())
        submitPatch(asked);
    else
        askWhetherEmpty(asked, empty);
}

void SubmitRequestDialog::askWhetherEmpty(const RequestDraft &asked, const QStringList &keys)
{
    const QString names = oneLine(keys.join(u", "_s));
    auto *question =
        new QMessageBox(QMessageBox::Question, windowTitle(),
                        keys.size() == 1 ? tr("%1 has no value. Write an empty value?").arg(names)
                                         : tr("%1 have no values. Write empty values?").arg(names),
                        QMessageBox::Cancel, this);
    question->setObjectName(u"emptyValues"_s);
    question->setAttribute(Qt::WA_DeleteOnClose);
    question->setTextFormat(Qt::PlainText);
    QPushButton *yes =
        question->addButton(keys.size() == 1 ? tr("&Write empty value") : tr("&Write empty values"),
                            QMessageBox::DestructiveRole);
    question->setDefaultButton(QMessageBox::Cancel);
    connect(yes, &QPushButton::clicked, this, [this, asked] { submitPatch(asked); });
    question->open();
}

void SubmitRequestDialog::submitPatch(const RequestDraft &asked)
{
    auto values = m_values->values();
    if (!values)
        return showFault(u"/key_values"_s, values.error().message);
    if (lock::carriesValue(*values) && !maySendValues(asked))
        return;
    if (!m_several->isEmpty())
        return submitSeveral(std::move(*values));
    RequestDraft sent = asked;
    if (isWholeValue())
        sent.targetProviderConfig.insert(api::wholeValueOption, true);
    QObject *context = call().start();
    m_sender.send(sent,
                  {.values = std::make_shared<std::vector<client::PatchValue>>(std::move(*values))},
                  key().text(), context, answered());
}

void SubmitRequestDialog::sendRead(const RequestDraft &asked)
{
    if (!m_several->isEmpty())
        return submitSeveral({});
    QObject *context = call().start();
    m_sender.send(asked, {.keys = keysToRead()}, key().text(), context, answered());
}

} // namespace sb::console

#include "moc_submit_request_dialog.cpp"

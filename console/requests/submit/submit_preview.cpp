// The part of SubmitRequestDialog that passes its fields to the preview, and adapts them to the
// answer.
#include "console/requests/submit/submit_request_dialog.h"
#include "console/style/text_style.h"
#include "console/texts/key_text.h"
#include "shared/api/request_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;

void SubmitRequestDialog::makePreview()
{
    m_preview = new DraftPreview(m_session, m_sender, this);
    form().addRow(QString(), m_preview);
    addBelowForm(m_preview->warnings());
    m_approval->setObjectName(u"effect"_s);
    addBelowForm(*m_approval);
    showPreview({});
    connect(m_preview, &DraftPreview::changed, this, &SubmitRequestDialog::showPreview);
    connect(m_preview, &DraftPreview::workflowOutdated, this, [this] { showWorkflow({}); });
    connect(m_preview, &DraftPreview::keysChosen, this, &SubmitRequestDialog::addKeys);
    if (!m_session.may(model::permissions::secretList))
        return;
    // Queued, because one step of the user can change several fields.
    const auto follow = [this](const auto *field, auto changed) {
        connect(field, changed, this, &SubmitRequestDialog::followDraft, Qt::QueuedConnection);
    };
    follow(m_patch, &QRadioButton::toggled);
    follow(m_secret, &QLineEdit::textChanged);
    follow(m_secret, &QLineEdit::editingFinished);
    connect(m_secret, &SecretPicker::secretChosen, this,
            [this] { QTimer::singleShot(0, this, &SubmitRequestDialog::followDraft); });
    follow(m_values, &KeyValueEditor::edited);
    follow(m_names, &QPlainTextEdit::textChanged);
    follow(m_whole, &QCheckBox::toggled);
    follow(&m_place, &PlaceFields::changed);
}

api::PlacedDraft SubmitRequestDialog::draftToPreview() const
{
    // The beginning of a path may be another secret, which an agent would then read.
    if (m_secret->hasFocus() && !m_isPlaceOfPath)
        return {};
    const client::RequestDraft whole = draft();
    api::PlacedDraft wanted{{.type = api::RequestType::Read,
                             .targetProviderType = whole.targetProviderType,
                             .targetProviderConfig = whole.targetProviderConfig,
                             .targetSecretRef = whole.targetSecretRef,
                             .clusterName = whole.clusterName,
                             .unnamedStore = whole.unnamedStore,
                             .targetKeys = keysToRead()},
                            core::uuidFromText(whole.project),
                            whole.environment};
    if (m_patch->isChecked()) {
        wanted.type = api::RequestType::Patch;
        wanted.targetKeys = m_values->keys();
        wanted.removedKeys = m_values->removed();
        if (isWholeValue())
            wanted.targetProviderConfig.insert(api::wholeValueOption, true);
    }
    for (QStringList *keys : {&wanted.targetKeys, &wanted.removedKeys}) {
        for (QString &key : *keys)
            key = key.trimmed();
        keys->removeAll(QString());
        keys->removeDuplicates();
    }
    return wanted;
}

void SubmitRequestDialog::followDraft()
{
    m_preview->follow(draftToPreview());
}

void SubmitRequestDialog::showPreview(const api::RequestPreview &preview)
{
    showWorkflow(preview);
    m_values->offerKeys(preview.secretKeys);
    if (preview.isLocked)
        showLock();
    form().setRowVisible(m_preview, m_preview->hasKeyStates());
    const QStringList warnings = previewWarnings(preview);
    sendButton().setAccessibleDescription(warnings.isEmpty() ? sendButton().toolTip()
                                                             : warnings.join(u'\n'));
}

void SubmitRequestDialog::showWorkflow(const api::RequestPreview &preview)
{
    const bool isKnown = !preview.approvalText.isEmpty();
    m_access->setLimit(isKnown ? std::optional(preview.maxAccessSeconds) : std::nullopt);
    m_hint->setText(oneLine(preview.justificationHint));
    form().setRowVisible(m_hint, !preview.justificationHint.isEmpty());
    m_justification->setToolTip(m_hint->text().isEmpty() ? m_justification->placeholderText()
                                                         : m_hint->text().toHtmlEscaped());
    // The other secrets of the list may have other workflows.
    const bool hasRule = isKnown && m_several->isEmpty();
    const bool isProduction = hasRule && preview.isProduction;
    QStringList effect{
        isProduction ? tr("Production.") : QString(),
        m_corrected ? tr("A new request replaces the first one, and needs its own approvals.")
                    : QString(),
        hasRule ? oneLine(api::withLocalTimes(preview.approvalText)) : QString()};
    effect.removeAll(QString());
    if (effect.isEmpty())
        return m_approval->hide();
    m_approval->show(isProduction ? Tone::Production : Tone::Info, effect.join(u' '));
}

void SubmitRequestDialog::addKeys(const QStringList &keys)
{
    if (m_patch->isChecked())
        return m_values->addKeys(keys);
    QStringList all = keysToRead() + keys;
    all.removeDuplicates();
    m_names->setPlainText(all.join(u'\n'));
}

} // namespace sb::console

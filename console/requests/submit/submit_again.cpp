// The part of SubmitRequestDialog that begins with an earlier request.
#include "console/requests/submit/submit_request_dialog.h"
#include "console/style/time_text.h"
#include "shared/api/later_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

void SubmitRequestDialog::startWith(const api::AccessRequest &earlier)
{
    clearFields();
    m_patch->setChecked(earlier.isPatch());
    m_read->setChecked(!earlier.isPatch());
    m_secret->setText(earlier.targetSecretRef);
    m_justification->setPlainText(earlier.justification);
    m_place.fill({.provider = earlier.targetProviderType,
                  .options = earlier.targetProviderConfig,
                  .cluster = earlier.clusterName.value_or(QString()),
                  .isStoreUnnamed = earlier.unnamedStore.value_or(false),
                  .project = earlier.projectId ? core::toText(*earlier.projectId) : QString(),
                  .environment = earlier.environment.value_or(QString())});
    if (earlier.isPatch()) {
        m_values->setKeys(earlier.targetKeys);
        m_values->setGenerated(earlier.generatedValues);
        m_values->setRemoved(earlier.removedKeys);
        m_whole->setChecked(api::isWholeValue(earlier.targetProviderConfig));
        // The secret already has the date of an executed change, or a newer one.
        if (earlier.status != api::RequestStatus::Executed)
            m_due->setDate(earlier.dueAt);
        QJsonObject asked;
        for (const api::AskedValue &value : earlier.askedValues) {
            // A correction keeps what was entered.
            if (!value.enteredAt || !earlier.mayCorrect.value_or(false))
                asked.insert(value.keyName,
                             QJsonObject{{u"email"_s, value.email}, {u"note"_s, value.note}});
        }
        m_values->setAsked(asked);
    } else {
        m_access->setSeconds(earlier.accessSeconds);
        m_names->setPlainText(earlier.targetKeys.join(u'\n'));
    }
    if (earlier.mayCorrect.value_or(false))
        makeCorrection(earlier);
    else
        m_later->setTime(api::waitsUntil(earlier, currentTime()));
    if (!earlier.isPatch() || !m_values->focusMissingValue())
        m_justification->setFocus();
}

void SubmitRequestDialog::makeCorrection(const api::AccessRequest &earlier)
{
    m_corrected = earlier.id;
    m_later->setTime(earlier.notBefore);
    // Sealed values open only with their own order.
    if (!earlier.isSigned())
        m_values->keepValues();
    setHeading(tr("Correct request"));
    sendButton().setText(tr("&Correct request"));
    findChild<QPushButton *>(u"anotherSecret"_s)->hide();
    showWorkflow({});
    m_justification->moveCursor(QTextCursor::End);
}

} // namespace sb::console

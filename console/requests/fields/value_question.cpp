#include "console/requests/fields/value_question.h"

#include "console/forms/confirm_dialog.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/provider_types.h"
#include "shared/checks/pem_blocks.h"
#include "shared/checks/value_checks.h"
#include "shared/lock/plain_values.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QStringList valueProblems(const QString &key, const core::SecretBytes &value)
{
    return problemLines(checks::checkValue(key, value, currentTime()));
}

QStringList valueProblems(const std::vector<client::PatchValue> &values)
{
    QStringList lines;
    // List empty values last, because a file can have so many that they would hide the others.
    QStringList empty;
    std::vector<const core::SecretBytes *> all;
    for (const client::PatchValue &each : values) {
        all.push_back(&each.value);
        if (!each.generate && !each.isKept && !each.isRemoved && !each.ask)
            (each.value.isEmpty() ? empty : lines) += valueProblems(each.keyName, each.value);
    }
    if (const auto key = checks::findMismatchedKey(all))
        lines += problemLines({checks::mismatchedKeyFinding(values[*key].keyName)});
    return lines + empty;
}

void showValueNotes(QLabel &label, const core::SecretBytes *value)
{
    QStringList notes;
    bool hasProblem = false;
    if (value) {
        for (const api::ValueFinding &finding : checks::checkValue({}, *value, currentTime())) {
            notes.append(finding.text);
            hasProblem = hasProblem || finding.isProblem();
        }
    }
    label.setText(notes.isEmpty() ? QString() : tr("Note: %1").arg(notes.join(u", "_s)));
    setTone(label, hasProblem ? u"warning"_s : QString());
}

void confirmDoubts(const QStringList &doubts, QWidget *parent, const std::function<void()> &agreed,
                   const std::function<void()> &declined)
{
    if (doubts.isEmpty())
        return agreed();
    auto *question = new ConfirmDialog(
        {.title = tr("Submit anyway?"),
         .what = doubts.join(u'\n'),
         .action = tr("&Submit anyway"),
         .tone = Tone::Warning},
        [](QObject *, const client::ResponseCallback<void> &done) { done({}); }, parent);
    question->setObjectName(u"valueQuestion"_s);
    question->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(question, &QDialog::accepted, parent, agreed);
    if (declined)
        QObject::connect(question, &QDialog::rejected, parent, declined);
    question->open();
}

QStringList doubtsAbout(const std::vector<client::PatchValue> &values,
                        const std::vector<client::RequestDraft> &secrets)
{
    QStringList doubts = valueProblems(values);
    if (secrets.size() > 1 && api::factsOf(secrets.front().targetProviderType).hasValueKey &&
        values.size() == 1 && values.front().keyName == api::valueKey && lock::carriesValue(values))
        doubts.prepend(
            tr("These %1 secrets will all get the same value. To enter a value for each, "
               "select them together under “Secrets”.")
                .arg(secrets.size()));
    return doubts;
}

} // namespace sb::console

// The form that sets a secret's due date and whether its outside changes are ignored.
#include "console/forms/date_field.h"
#include "console/forms/record_form.h"
#include "console/pages/records.h"
#include "console/style/time_text.h"

#include <memory>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::DueSource;
using api::SecretDetails;

namespace {

/// Returns the due date settings made for this secret itself, ignoring inherited ones.
api::SecretDueEdit ownDueOf(const SecretDetails &secret)
{
    return {.dueAt = secret.dueSource == DueSource::OwnDate ? secret.dueAt : std::nullopt,
            .neverDue = secret.dueSource == DueSource::Never};
}

void addDueFields(RecordForm<SecretDetails> &form)
{
    const Choices sources{{tr("Set by its store or environment"), api::toName(DueSource::None)},
                          {tr("On a date"), api::toName(DueSource::OwnDate)},
                          {tr("Never"), api::toName(DueSource::Never)}};
    form.choice(
        u"never_due"_s, tr("&Due"),
        {[](const SecretDetails &each) {
             const bool isOwn =
                 each.dueSource == DueSource::OwnDate || each.dueSource == DueSource::Never;
             return QVariant(isOwn ? each.dueSource.text() : api::toName(DueSource::None));
         },
         [](SecretDetails &each, const QVariant &name) {
             each.dueSource = api::OpenEnum<DueSource>::fromText(name.toString());
         }},
        always(sources),
        {.tip =
             tr("The environment's channels are notified when the secret is due for rotation.")});
    auto *day = new DateField(&form);
    form.add(u"due_at"_s, tr("D&ate"), day, &QLineEdit::textChanged,
             {.tip = tr("The secret is due for rotation at the start of this day")},
             {.fill = [=](const SecretDetails &each) { day->setDate(each.dueAt); },
              .read = [=](SecretDetails &each) { each.dueAt = day->date(); },
              .describe =
                  [](const SecretDetails &each) {
                      return each.dueAt ? exactText(*each.dueAt) : QString();
                  },
              .problem =
                  [=] {
                      return day->text().trimmed().isEmpty() ? tr("Enter a date.") : day->problem();
                  }});
    form.onlyIf([](const SecretDetails &each) { return each.dueSource == DueSource::OwnDate; });
}

RuleEffect effectOfSecretWatch(const SecretDetails &secret)
{
    QString due = tr("The due date is set by the secret's store or environment.");
    if (secret.dueSource == DueSource::Never)
        due = tr("The secret will never be due for rotation.");
    else if (secret.dueSource == DueSource::OwnDate)
        due = tr("The secret will be due for rotation on this date, and its environment's channels "
                 "will be notified.");
    return {.text = secret.outsideChanges
                        ? due
                        : tr("%1 No one will be notified about outside changes.").arg(due)};
}

} // namespace

QDialog *editSecretWatch(Session &session, const SecretDetails &secret, QWidget *parent)
{
    auto *form = new RecordForm<SecretDetails>(
        u"secretWatchDialog"_s, tr("Edit monitoring for “%1”").arg(oneLine(secret.shownName())),
        tr("&Save settings"), secret, parent);
    addDueFields(*form);
    form->check(
        u"outside_changes"_s, tr("&Outside changes"), tr("Ignore for this secret"),
        {[](const SecretDetails &each) { return !each.outsideChanges; },
         [](SecretDetails &each, const bool &isIgnored) { each.outsideChanges = !isIgnored; }},
        {.hint = tr("Useful for secrets rotated by AWS or cert-manager.")});
    form->showEffectOf(effectOfSecretWatch);
    form->reserveRoom(140);
    // The due date and the outside-change setting each have their own call and audit event, so only
    // send the ones that changed.
    const auto loaded = std::make_shared<SecretDetails>(secret);
    const auto get =
        [&session, loaded](const QUuid &id, QObject *context,
                           const client::ResponseCallback<client::Versioned<SecretDetails>> &done) {
            session.apis().inventory.details(
                id, context, [=](const client::ApiResult<SecretDetails> &response) {
                    if (!response)
                        return done(client::apiFailure(response));
                    *loaded = *response;
                    done(client::Versioned<SecretDetails>{.value = *response});
                });
        };
    const auto replace = [&session, loaded](const SecretDetails &changed, const QByteArray &,
                                            QObject *context,
                                            const client::ResponseCallback<void> &done) {
        const auto saveOutside = [=, &session](const client::ApiResult<void> &soFar) {
            if (!soFar || changed.outsideChanges == loaded->outsideChanges)
                return done(soFar);
            session.apis().inventory.setOutsideChanges(changed.id, changed.outsideChanges, context,
                                                       done);
        };
        const api::SecretDueEdit due = ownDueOf(changed);
        if (due.dueAt == ownDueOf(*loaded).dueAt && due.neverDue == ownDueOf(*loaded).neverDue)
            return saveOutside({});
        session.apis().inventory.setDue(changed.id, due, context, saveOutside);
    };
    return form->start({.get = get, .replace = replace});
}

} // namespace sb::console

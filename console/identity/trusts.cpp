#include "console/identity/trusts.h"

#include "console/forms/record_form.h"
#include "console/style/text_style.h"
#include "console/tables/columns.h"
#include "shared/client/trust_api.h"
#include "shared/core/wording.h"

#include <QPlainTextEdit>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Trust;
using client::ResponseCallback;
using client::TrustApi;

namespace {

std::vector<Column<Trust>> trustColumns()
{
    return {nameColumn(u"name"_s, tr("Name"), 128, &Trust::name),
            textColumn(u"issuer"_s, tr("Issuer"), 240, &Trust::issuer),
            textColumn(
                u"claims"_s, tr("Claims"), 280,
                +[](const Trust &row) { return api::claimsText(row.claims); }),
            textColumn(
                u"permissions"_s, tr("Permissions"), 160,
                +[](const Trust &row) {
                    return row.permissions.value_or(QStringList()).join(u", "_s);
                }),
            timeColumn(u"used"_s, tr("Last used"), 128, &Trust::lastUsedAt, tr("never"))};
}

core::Result<QJsonObject> typedClaims(const QString &text)
{
    QStringList pairs = text.split(u'\n');
    for (QString &pair : pairs)
        pair = pair.trimmed();
    pairs.removeAll(QString());
    return api::claimsFrom(pairs);
}

core::Result<QJsonObject> typedKeys(const QString &text)
{
    return text.trimmed().isEmpty() ? QJsonObject() : api::keySetFrom(text.toUtf8());
}

/// Adds a multi-line field whose text `parse` converts into `member`.
void addTrustLines(RecordForm<Trust> &form, const QString &key, const QString &label,
                   QJsonObject Trust::*member, core::Result<QJsonObject> (*parse)(const QString &),
                   const FieldText &text)
{
    auto *lines = new QPlainTextEdit(&form);
    lines->setTabChangesFocus(true);
    lines->setFont(fontOf(TextRole::Mono));
    lines->setPlaceholderText(text.placeholder);
    lines->setFixedHeight(lines->fontMetrics().height() * 4 + spacing::two);
    form.add(key, label, lines, &QPlainTextEdit::textChanged, text,
             {.read =
                  [=](Trust &trust) {
                      trust.*member = parse(lines->toPlainText()).value_or(QJsonObject());
                  },
              .describe = [=](const Trust &) { return lines->toPlainText().trimmed(); },
              .problem =
                  [=] {
                      const auto parsed = parse(lines->toPlainText());
                      return parsed ? QString() : parsed.error().message;
                  }});
}

QDialog *newTrust(Session &session, const api::User &account, QWidget *parent)
{
    auto *form = new RecordForm<Trust>(u"newTrustDialog"_s,
                                       tr("Create trust for %1").arg(oneLine(account.email)),
                                       tr("&Create trust"), {}, parent);
    form->line(
        u"name"_s, tr("&Name"), &Trust::name,
        {.hint = tr("The pipeline's name, such as deploy."), .whenEmpty = tr("Enter a name.")});
    form->line(u"issuer"_s, tr("&Issuer"), &Trust::issuer,
               {.hint = tr("For GitHub, use https://token.actions.githubusercontent.com. For "
                           "GitLab, use your GitLab address."),
                .whenEmpty = tr("Enter the issuer of the pipeline's tokens.")});
    addTrustLines(*form, u"claims"_s, tr("C&laims"), &Trust::claims, typedClaims,
                  {.hint = tr("One NAME=VALUE per line. Repeat a name to allow any of its values. "
                              "One claim must identify the pipeline: %1. Use an ID if you can.")
                               .arg(core::alternatives(api::claimsOfPipelines())),
                   .placeholder = u"repository_id=456789"_s,
                   .whenEmpty = tr("Enter a claim that identifies the pipeline.")});
    form->addEffect(Tone::Info, tr("Any pipeline with these claims will be able to sign in as this "
                                   "account, using the account's current permissions."));
    form->fold(tr("Use this if the server cannot reach the issuer"), tr("Public keys"));
    addTrustLines(*form, u"keys"_s, tr("&Keys"), &Trust::keys, typedKeys,
                  {.hint = tr("Optional. The issuer's public keys as JSON. Leave empty if the "
                              "server can reach the issuer.")});
    return form->start(
        {.create = [&session, id = account.id](const Trust &trust, const QString &key,
                                               QObject *context, ResponseCallback<Trust> done) {
            TrustApi(session.apis().broker).create(id, trust, key, context, std::move(done));
        }});
}

} // namespace

Record<Trust> trusts(Session &session, const api::User &account)
{
    const QUuid id = account.id;
    return {
        .one = tr("trust"),
        .many = tr("trusts"),
        .empty = {.icon = u"integration"_s,
                  .title = tr("No trusts"),
                  .detail = tr("A trust lets a pipeline sign in without a stored token.")},
        .columns = trustColumns(),
        .list =
            [&session, id](const client::PageRequest &page, QObject *context,
                           ResponseCallback<client::Page<Trust>> done) {
                TrustApi(session.apis().broker).list(id, page, context, std::move(done));
            },
        .creation = {.name = u"newTrust"_s,
                     .text = tr("&Create trust…"),
                     .what = tr("Let a pipeline sign in as this account"),
                     .icon = u"add"_s,
                     .dialog =
                         [&session, account](const Trust &, QWidget *parent) {
                             return newTrust(session, account, parent);
                         }},
        .actions = {
            {.name = u"removeTrust"_s,
             .text = tr("&Remove…"),
             .what = tr("The pipeline will no longer be able to sign in"),
             .question = [](const Trust &trust) -> Confirmation {
                 return {.title = tr("Remove trust “%1”?").arg(oneLine(trust.name)),
                         .what = tr("Pipelines that use this trust will be signed out immediately "
                                    "and will not be able to sign in again."),
                         .action = tr("&Remove trust")};
             },
             .call =
                 [&session, id](const Trust &trust, QObject *context, ResponseCallback<void> done) {
                     TrustApi(session.apis().broker).remove(id, trust.id, context, std::move(done));
                 },
             .isDangerous = true}}};
}

} // namespace sb::console

// Gives a folder its own approvers in one step.
#include "console/forms/chosen_value.h"
#include "console/forms/form_fields.h"
#include "console/pages/records.h"
#include "shared/api/protection.h"
#include "shared/api/rule_text.h"
#include "shared/api/secret_name.h"
#include "shared/model/permission.h"

#include <QListWidget>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::ProtectionInput;

namespace {

Outlook protectionOutlook(const api::Protection &protection)
{
    Outlook outlook = outlookOf(protection.effect);
    outlook.lines = QStringList{oneLine(protection.text)};
    // Target, policy and grants all have the same path.
    if (!protection.effect.paths.empty())
        outlook.lines.append(oneLine(protection.effect.paths.front().text));
    for (const api::Objection &objection : protection.objections) {
        outlook.lines.append(oneLine(objection.text));
        outlook.tone = Tone::Warning;
    }
    for (const QString &line : protection.effect.lines.mid(0, 2) + protection.notes)
        outlook.lines.append(oneLine(line));
    if (!protection.effect.keptRules.isEmpty())
        outlook.lines.append(oneLine(protection.effect.keptRules));
    outlook.lines.removeDuplicates();
    return outlook;
}

/// Returns the folder with the path that was probably meant. Empty if more than the path is wrong.
QString correctedFolder(QString folder, const api::PathCheck &mistake)
{
    const QString key = u"secret_ref_prefix"_s;
    api::Scope typed = mistake.place;
    api::Scope meant = mistake.correction;
    const QString wrong = std::exchange(typed[key], {});
    const QString right = std::exchange(meant[key], {});
    if (!folder.endsWith(wrong))
        folder += u'/';
    return typed == meant && folder.endsWith(wrong) ? folder.chopped(wrong.size()) + right
                                                    : QString();
}

/// The label of a whole store or mount ends in “(everything)”, and leaves out the only store.
QString nameToProtect(const api::SecretFolder &listed)
{
    if (!listed.secretRefPrefix.isEmpty())
        return listed.folder;
    const QString name = listed.folder.left(listed.folder.lastIndexOf(u'('));
    const QString store = listed.clusterName.isEmpty() ? listed.providerType : listed.clusterName;
    return name.isEmpty() ? api::writeSecretName({.store = store}) : name;
}

bool looksLikeProduction(QString folder)
{
    static const QRegularExpression opposite(uR"(\b(?:non|not|pre)[-_.](?:prod|prd|live))"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    return api::endOfProduction(folder.remove(opposite)) > 0;
}

class ProtectDialog final : public FormFields<ProtectionInput, FormDialog>
{
public:
    ProtectDialog(Session &session, const QString &folder, QWidget *parent)
        : FormFields(tr("Protect a folder"), tr("&Protect folder"), Enter::Sends, parent),
          m_session(session), m_folder(new QComboBox(this))
    {
        setObjectName(u"protectDialog"_s);
        addFolder();
        addApprovers();
        // The name of a group may have spaces.
        line(u"approver_groups"_s, tr("Or &groups"),
             {[](const ProtectionInput &input) { return input.approverGroups.join(u", "_s); },
              [](ProtectionInput &input, const QString &text) {
                  input.approverGroups.clear();
                  for (const QString &group : text.split(u','))
                      input.approverGroups.append(group.trimmed());
                  input.approverGroups.removeAll(QString());
              }},
             {.tip = tr("As your identity provider writes them, with commas between them"),
              .placeholder = tr("Optional")});
        number(u"approvals"_s, tr("App&rovals"), &ProtectionInput::approvals, 1, api::maxApprovers,
               {.tip = tr("Number of different people who must approve a request")});
        addType();
        m_outlook = &addPreview(session);
        m_outlook->offerCorrection([this](const api::PathCheck &mistake) {
            m_folder->setEditText(correctedFolder(typed().folder, mistake));
        });
        fillFields({.folder = folder, .production = looksLikeProduction(folder)});
        fields().observe([this](const std::any &) { tryInput(typed()); });
    }

protected:
    void send() override
    {
        if (!isValid())
            return;
        ProtectionInput input = typed();
        if (input.approvers.isEmpty() && input.approverGroups.isEmpty())
            return showFault(u"/approvers"_s, tr("Name at least one approver or group."));
        // The server refuses if it has other objections by now.
        input.weaken = m_accepted.contains("weaken"_L1);
        input.anyway = m_accepted.contains("anyway"_L1);
        QObject *context = call().start();
        m_session.apis().rules.protect(input, context, closing<api::Protection>());
    }

private:
    void addFolder()
    {
        m_folder->setEditable(true);
        m_folder->setInsertPolicy(QComboBox::NoInsert);
        m_folder->setCompleter(nullptr);
        m_folder->lineEdit()->setPlaceholderText(
            tr("Choose a folder, or type one such as shop/prod/"));
        add(u"folder"_s, tr("&Folder"), m_folder, &QComboBox::editTextChanged,
            {.tip = tr("The rule covers all secrets in it, also future ones"),
             .whenEmpty = tr("Choose a folder.")},
            {.fill = [this](const ProtectionInput &input) { m_folder->setEditText(input.folder); },
             .read = [this](ProtectionInput &input) { input.folder = chosenValue(*m_folder); },
             .tell = &ProtectionInput::folder});
        m_session.apis().rules.folders(
            QString(), this, [this](const client::ApiResult<api::FolderList> &answer) {
                if (!answer)
                    return showProblem(problemText(answer.error()));
                const QSignalBlocker quiet(m_folder);
                const QString text = m_folder->currentText();
                for (const api::SecretFolder &each : answer->items)
                    m_folder->addItem(
                        u"%1 (%2)"_s.arg(oneLine(each.folder),
                                         counted(each.secrets, tr("secret"), tr("secrets"))),
                        nameToProtect(each));
                m_folder->setCurrentIndex(-1);
                m_folder->setEditText(text);
            });
    }

    void addApprovers()
    {
        const bool hasList = m_session.may(model::permissions::userEdit);
        QLineEdit *line = words(
            u"approvers"_s, tr("&Approvers"), &ProtectionInput::approvers,
            {.tip = tr("They replace the approvers that you have named for this folder before"),
             .placeholder = hasList ? tr("Tick people below, or type their addresses")
                                    : tr("Addresses of users")});
        if (!hasList)
            return;
        auto *list = new QListWidget(this);
        list->setObjectName(u"people"_s);
        list->setToolTip(tr("Space ticks a person. Invite new people first"));
        list->setFixedHeight(fontMetrics().height() * 7);
        list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        addRow(tr("P&eople"), list);
        const auto tickTyped = [this, list] {
            const QSignalBlocker quiet(list);
            const QStringList named = typed().approvers;
            for (int at = 0; at < list->count(); ++at)
                list->item(at)->setCheckState(
                    named.contains(list->item(at)->data(Qt::UserRole).toString(),
                                   Qt::CaseInsensitive)
                        ? Qt::Checked
                        : Qt::Unchecked);
        };
        connect(line, &QLineEdit::textChanged, list, tickTyped);
        connect(list, &QListWidget::itemChanged, this, [this, line](const QListWidgetItem *item) {
            const QString address = item->data(Qt::UserRole).toString();
            QStringList named = typed().approvers;
            named.removeIf([&](const QString &each) {
                return each.compare(address, Qt::CaseInsensitive) == 0;
            });
            if (item->checkState() == Qt::Checked)
                named.append(address);
            line->setText(named.join(u' '));
        });
        // People beyond the first page can be typed.
        m_session.apis().users.list({.limit = 1000}, this, [=, this](const auto &answer) {
            if (!answer)
                return showProblem(problemText(answer.error()));
            for (const api::User &user : answer->items) {
                if (!user.enabled || user.isService())
                    continue;
                auto *item = new QListWidgetItem(oneLine(
                    user.displayName.isEmpty() ? user.email
                                               : u"%1 (%2)"_s.arg(user.displayName, user.email)));
                item->setData(Qt::UserRole, user.email);
                list->addItem(item);
            }
            list->sortItems();
            tickTyped();
        });
    }

    /// The type follows the name of the folder until the user sets it.
    void addType()
    {
        QCheckBox *box = check(u"production"_s, tr("&Type"), tr("Mark its requests as production"),
                               &ProtectionInput::production);
        const auto following = connect(m_folder, &QComboBox::editTextChanged, box, [this, box] {
            box->setChecked(looksLikeProduction(chosenValue(*m_folder)));
        });
        connect(box, &QCheckBox::clicked, box, [following] { disconnect(following); });
    }

    void tryInput(ProtectionInput input)
    {
        input.dryRun = true;
        QJsonArray key;
        if (!input.folder.isEmpty() && !(input.approvers + input.approverGroups).isEmpty())
            key << input.folder << input.approvers.join(u' ') << input.approverGroups.join(u',')
                << input.approvals << input.production;
        m_outlook->follow(
            key, [this, input](QObject *context, const client::PeopleCallback<Outlook> &done) {
                m_session.apis().rules.protect(
                    input, context, [this, done](const client::ApiResult<api::Protection> &answer) {
                        done(consider(answer));
                    });
            });
    }

    /// The button then accepts the objections that the user sees. It warns of a weaker rule.
    Outlook consider(const client::ApiResult<api::Protection> &answer)
    {
        m_accepted.clear();
        Outlook outlook;
        if (answer) {
            outlook = protectionOutlook(*answer);
            for (const api::Objection &objection : answer->objections)
                m_accepted.append(objection.needs);
        } else {
            outlook = {.lines = {problemText(answer.error())},
                       .tone = Tone::Warning,
                       .isUnknown = true,
                       .isRefused = refusesInput(answer.error().status)};
        }
        if (outlook.mistake && correctedFolder(typed().folder, *outlook.mistake).isEmpty())
            outlook.mistake.reset();
        sendButton().setText(m_accepted.contains("weaken"_L1) ? tr("&Protect anyway")
                                                              : tr("&Protect folder"));
        return outlook;
    }

    Session &m_session;
    QComboBox *m_folder;
    ChangePreview *m_outlook = nullptr;
    /// `weaken` and `anyway`, as far as the objections need them.
    QStringList m_accepted;
};

} // namespace

QDialog *protectFolder(Session &session, const QString &folder, QWidget *parent)
{
    return new ProtectDialog(session, folder, parent);
}

} // namespace sb::console

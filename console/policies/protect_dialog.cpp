// The dialog that gives a folder its own approvers in one step.
#include "console/forms/change_preview.h"
#include "console/forms/choice_detail.h"
#include "console/forms/chosen_value.h"
#include "console/forms/form_dialog.h"
#include "console/forms/name_field.h"
#include "console/pages/records.h"
#include "console/parts/chip_field.h"
#include "console/policies/protection_preview.h"
#include "console/session/error_text.h"
#include "console/texts/store_type.h"
#include "shared/api/protection.h"
#include "shared/api/rule_text.h"
#include "shared/api/secret_name.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <QCheckBox>
#include <QCompleter>
#include <QRegularExpression>
#include <QSpinBox>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::ProtectionInput;

namespace {

/// Returns the folder with its path corrected as `mistake` suggests, or an empty string if more
/// than the path is wrong.
QString correctedFolder(QString folder, const api::PathCheck &mistake)
{
    const QString key = u"secret_ref_prefix"_s;
    api::Scope typed = mistake.place;
    api::Scope corrected = mistake.correction;
    const QString wrong = std::exchange(typed[key], {});
    const QString right = std::exchange(corrected[key], {});
    if (!folder.endsWith(wrong))
        folder += u'/';
    return typed == corrected && folder.endsWith(wrong) ? folder.chopped(wrong.size()) + right
                                                        : QString();
}

/// Returns the folder name to send for a list entry. The label of a whole store or mount can't be
/// used as it is: it ends in “(everything)”, and omits the store if there's only one.
QString nameToProtect(const api::SecretFolder &listed)
{
    if (!listed.secretRefPrefix.isEmpty())
        return listed.folder;
    const QString name = listed.folder.left(listed.folder.lastIndexOf(u'('));
    const QString store = listed.clusterName.isEmpty() ? listed.providerType : listed.clusterName;
    return name.isEmpty() ? api::writeSecretName({.store = store}) : name;
}

ChipChoice approvingPerson(const QString &address, const QString &name = {})
{
    return {
        .kind = tr("Person"), .value = address, .text = address, .name = name, .icon = u"user"_s};
}

/// Returns the choice for a group. It's never preselected: group names can't be verified, so a typo
/// in a person's name could otherwise be accepted as a group.
ChipChoice approvingGroup(const QString &name)
{
    return {.kind = tr("Group"),
            .value = name,
            .text = tr("Group “%1”").arg(name),
            .icon = u"group"_s,
            .isDoubtful = true};
}

/// Returns the words in `text` if all of them are email addresses, or else an empty list.
QStringList approverAddressesIn(const QString &text)
{
    static const QRegularExpression separator(uR"([\s,;]+)"_s);
    const QStringList words = text.split(separator, Qt::SkipEmptyParts);
    return words.filter(u"@"_s).size() == words.size() ? words : QStringList();
}

ChipChoices approverChoices(const ChipChoices &known, const QString &typed, bool hasGroups)
{
    ChipChoices found = choicesMatching(known, typed);
    // Accept unknown addresses, because the dry run checks whether these users exist.
    if (found.isEmpty() && !approverAddressesIn(typed).isEmpty())
        found.append(approvingPerson(typed));
    const ChipChoice group = approvingGroup(typed);
    if (hasGroups && !typed.isEmpty() &&
        std::ranges::none_of(found, std::bind_front(&ChipChoice::isSameAs, &group)))
        found.append(group);
    return found;
}

class ProtectDialog final : public FormDialog
{
public:
    ProtectDialog(Session &session, const QString &folder, QWidget *parent)
        : FormDialog(tr("Protect a folder"), tr("&Protect folder"), Enter::Sends, parent),
          m_session(session),
          m_approvers(new ChipField(
              [this](const QString &text) {
                  return approverChoices(m_people + m_groups, text, m_hasProvider);
              },
              tr("Person or group"), this))
    {
        setObjectName(u"protectDialog"_s);
        addFolder();
        addApprovers();
        auto *purpose = new Banner(this);
        purpose->showMessage(Tone::Info,
                             tr("Every change and read in this folder will need these approvals."));
        addBelowForm(*purpose);
        m_preview = &addPreview(session);
        connect(m_preview, &ChangePreview::resultReady, this,
                [this, purpose] { purpose->setVisible(m_preview->isHidden()); });
        m_preview->offerCorrection([this](const api::PathCheck &mistake) {
            m_folder->setEditText(correctedFolder(typed().folder, mistake));
        });
        // Reserve space for a second line of chips, so that the note doesn't shrink when the chips
        // wrap.
        m_approvers->parentWidget()->layout()->addItem(
            new QSpacerItem(0, scaled(60), QSizePolicy::Fixed, QSizePolicy::Minimum));
        reserveRoom(160);
        m_folder->setEditText(folder);
        if (!folder.isEmpty())
            m_approvers->setFocus();
        fetchFolders();
        fetchApprovers();
        fetchProvider();
        fetchMountNotes();
    }

protected:
    void send() override
    {
        ProtectionInput input = typed();
        if (input.folder.isEmpty())
            return showFault(u"/folder"_s, tr("Choose a folder."));
        if (const QString rest = m_approvers->line().text().trimmed(); !rest.isEmpty())
            return showFault(u"/approvers"_s,
                             tr("Replace “%1” with a person or group from the list, or clear it.")
                                 .arg(oneLine(rest)));
        if (m_approvers->chips().isEmpty() && !input.production)
            return showFault(u"/approvers"_s, tr("Add at least one person or group."));
        // Accept only the objections that the user saw. If the server has new objections by now, it
        // refuses the call.
        input.weaken = m_accepted.contains("weaken"_L1);
        input.anyway = m_accepted.contains("anyway"_L1);
        QObject *context = call().start();
        m_session.apis().rules.protect(input, context, closing<api::Protection>());
    }

private:
    [[nodiscard]] ProtectionInput typed() const
    {
        ProtectionInput input{.folder = chosenValue(*m_folder),
                              .approvals = m_approvals->value(),
                              .production = m_production->isChecked()};
        for (const ChipChoice &chip : m_approvers->chips())
            (chip.isSameAs(approvingGroup(chip.value)) ? input.approverGroups : input.approvers)
                .append(chip.value);
        return input;
    }

    /// Adds a row of several widgets. `main` gets the spare width, and is the widget that the label
    /// focuses.
    void addLine(const QString &pointer, const QString &label, const QList<QWidget *> &parts,
                 QWidget *main)
    {
        auto *line = new QWidget(this);
        auto *row = new QHBoxLayout(line);
        row->setContentsMargins(0, 0, 0, 0);
        row->setSpacing(spacing::one);
        for (QWidget *part : parts) {
            part->setMinimumHeight(m_approvers->height());
            row->addWidget(part, part == main ? 1 : 0, Qt::AlignTop);
        }
        line->setFocusProxy(main);
        addField(pointer, label, line);
    }

    void addFolder()
    {
        m_folder->setObjectName(u"folder"_s);
        m_folder->setToolTip(
            tr("The rule covers all secrets in this folder, including future ones"));
        m_folder->setEditable(true);
        m_folder->setInsertPolicy(QComboBox::NoInsert);
        m_folder->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        m_folder->completer()->setCompletionMode(QCompleter::PopupCompletion);
        m_folder->completer()->setFilterMode(Qt::MatchContains);
        // Match case-sensitively. Otherwise the completer would replace a typed folder with one
        // that differs only in case.
        m_folder->completer()->setCaseSensitivity(Qt::CaseSensitive);
        m_folder->lineEdit()->setPlaceholderText(
            tr("Choose a folder, or type one like shop/prod/"));
        listWithDetails(*m_folder->view());
        showChoiceDetail(*m_folder, [this](const QVariant &) {
            return m_folder->currentData(Qt::AccessibleTextRole)
                .toString()
                .mid(m_folder->currentText().size() + 1);
        });
        m_production->setObjectName(u"production"_s);
        m_production->setToolTip(tr("Mark this folder's requests as production. If you add no "
                                    "approvers, the folder will use your production rule"));
        addLine(u"/folder"_s, tr("&Folder"), {m_folder, m_production}, m_folder);
        // The Production checkbox follows the folder's name until the user clicks it.
        const auto following = connect(m_folder, &QComboBox::editTextChanged, this, [this] {
            m_production->setChecked(api::endOfProduction(chosenValue(*m_folder)) > 0);
        });
        connect(m_production, &QCheckBox::clicked, this, [following] { disconnect(following); });
        connect(m_production, &QCheckBox::toggled, this, &ProtectDialog::updatePreview);
        connect(m_folder, &QComboBox::editTextChanged, this, &ProtectDialog::updatePreview);
    }

    void fetchFolders()
    {
        m_session.apis().rules.folders(
            QString(), this, [this](const client::ApiResult<api::FolderList> &response) {
                if (!response)
                    return showProblem(problemText(response.error()));
                const QSignalBlocker quiet(m_folder);
                const QString text = m_folder->currentText();
                for (const api::SecretFolder &each : response->items) {
                    m_folder->addItem(oneLine(each.folder), nameToProtect(each));
                    m_folder->setItemData(
                        m_folder->count() - 1,
                        tr("%1 · %2 in %3")
                            .arg(oneLine(each.folder),
                                 counted(each.secrets, tr("secret"), tr("secrets")),
                                 oneLine(each.clusterName.isEmpty()
                                             ? storeTypeName(each.providerType)
                                             : each.clusterName)),
                        Qt::AccessibleTextRole);
                }
                m_folder->setCurrentIndex(m_folder->findText(text));
                m_folder->setEditText(text);
                updatePreview();
            });
    }

    void addApprovers()
    {
        m_approvals->setObjectName(u"approvals"_s);
        m_approvals->setAccessibleName(tr("Approvals"));
        m_approvals->setToolTip(tr("Number of different people who must approve a request"));
        m_approvals->setRange(1, api::maxApprovers);
        m_approvals->setFixedWidth(scaled(44));
        QLineEdit &line = m_approvers->line();
        line.setObjectName(u"approvers"_s);
        line.setAccessibleName(tr("Who approves"));
        line.setToolTip(tr("These replace any approvers you previously set for this folder. Enter "
                           "group names exactly as they appear in your identity provider"));
        addLine(u"/approvers"_s, tr("&Who approves"),
                {m_approvals, makeLabel(TextRole::Muted, tr("of"), this), m_approvers},
                m_approvers);
        connect(m_approvals, &QSpinBox::valueChanged, this, &ProtectDialog::updatePreview);
        connect(m_approvers, &ChipField::removed, this, &ProtectDialog::updatePreview);
        connect(m_approvers, &ChipField::chosen, this, &ProtectDialog::addApprover);
    }

    void addApprover(const ChipChoice &choice)
    {
        const QStringList pasted = approverAddressesIn(choice.value);
        if (pasted.size() > 1 && choice.isSameAs(approvingPerson(choice.value))) {
            for (const QString &address : pasted)
                addApprover(approvingPerson(address));
            return;
        }
        ChipChoices chips = m_approvers->chips();
        chips.removeIf(std::bind_front(&ChipChoice::isSameAs, &choice));
        m_approvers->setChips(chips << choice);
        clearProblem();
        updatePreview();
    }

    /// Fetches the users and groups to suggest. If they aren't available, addresses and groups can
    /// still be typed.
    void fetchApprovers()
    {
        if (!m_session.may(model::permissions::userEdit))
            return;
        m_approvers->setLoading(true);
        fetchWhole<api::User>(callOf(m_session, &BrokerApis::users, &client::UserApi::list), this,
                              [this](const client::ApiResult<client::Page<api::User>> &response) {
                                  if (!response)
                                      showProblem(problemText(response.error()));
                                  for (const api::User &user :
                                       response ? response->items : std::vector<api::User>()) {
                                      if (user.enabled && !user.isService())
                                          m_people.append(
                                              approvingPerson(user.email, user.displayName));
                                  }
                                  std::ranges::sort(m_people, {}, &ChipChoice::text);
                                  m_approvers->setLoading(false);
                              });
        fetchWhole<api::GroupRole>(
            callOf(m_session, &BrokerApis::groupRoles, &client::GroupRoleApi::list), this,
            [this](const client::ApiResult<client::Page<api::GroupRole>> &response) {
                if (!response)
                    return showProblem(problemText(response.error()));
                QMap<QString, ChipChoice> groups;
                for (const api::GroupRole &grant : response->items)
                    groups.insert(grant.group, approvingGroup(grant.group));
                m_groups = groups.values();
            });
    }

    void fetchProvider()
    {
        m_session.broker().get(contract::pathOf(contract::routes::authMethods), {}, this,
                               [this](const client::ApiResult<client::JsonResponse> &methods) {
                                   if (!methods)
                                       return showProblem(problemText(methods.error()));
                                   m_hasProvider =
                                       !methods->value[u"identity_provider"].isUndefined();
                                   if (!m_hasProvider)
                                       m_approvers->line().setPlaceholderText(tr("Person"));
                               });
    }

    /// Fetches the stores' warnings about their mounts. A wrong default mount makes a folder look
    /// empty, and its rule would then protect nothing.
    void fetchMountNotes()
    {
        if (!m_session.may(model::permissions::agentList))
            return;
        fetchWhole<api::Store>(
            callOf(m_session, &BrokerApis::inventory, &client::InventoryApi::stores), this,
            [this](const client::ApiResult<client::Page<api::Store>> &response) {
                if (!response)
                    return showProblem(problemText(response.error()));
                for (const api::Store &store : response->items) {
                    if (!store.mountNote.isEmpty())
                        m_mountNotes.append(oneLine(
                            tr("Check store “%1” first. %2").arg(store.name, store.mountNote)));
                }
                if (!m_mountNotes.isEmpty())
                    m_preview->renew();
            });
    }

    void updatePreview()
    {
        ProtectionInput input = typed();
        input.dryRun = true;
        QJsonArray key;
        if (!input.folder.isEmpty() && (input.production || !m_approvers->chips().isEmpty()))
            key << input.folder << input.approvers.join(u' ') << input.approverGroups.join(u'\n')
                << input.approvals << input.production;
        m_preview->follow(key, [this, input](QObject *context,
                                             const client::ResponseCallback<PreviewResult> &done) {
            m_session.apis().rules.protect(
                input, context, [this, done](const client::ApiResult<api::Protection> &response) {
                    done(consider(response));
                });
        });
    }

    /// Turns the dry run's response into a preview, and records its objections, which the send
    /// button will then accept. The button's text warns if there's a real loss of protection.
    PreviewResult consider(const client::ApiResult<api::Protection> &response)
    {
        m_accepted.clear();
        PreviewResult previewResult = protectionPreview(response);
        bool hasRealLoss = false;
        if (response) {
            for (const api::Objection &objection : response->objections) {
                m_accepted.append(objection.needs);
                hasRealLoss = hasRealLoss || (objection.needs == "weaken"_L1 && !objection.isMixed);
            }
            if (response->secrets == 0)
                previewResult.lines += m_mountNotes;
        } else if (m_approvers->chips().isEmpty() &&
                   response.error().error.code == core::ErrorCode::InvalidValue) {
            // The folder can't join a production rule, so it needs approvers. Show no error,
            // because the form is merely incomplete.
            previewResult = {};
        }
        if (previewResult.mistake &&
            correctedFolder(typed().folder, *previewResult.mistake).isEmpty())
            previewResult.mistake.reset();
        sendButton().setText(hasRealLoss ? tr("&Protect anyway") : tr("&Protect folder"));
        return previewResult;
    }

    Session &m_session;
    QComboBox *m_folder = new QComboBox(this);
    QCheckBox *m_production = new QCheckBox(tr("P&roduction"), this);
    QSpinBox *m_approvals = new QSpinBox(this);
    ChipField *m_approvers;
    ChipChoices m_people;
    /// The groups that have a role.
    ChipChoices m_groups;
    bool m_hasProvider = false;
    QStringList m_mountNotes;
    ChangePreview *m_preview = nullptr;
    /// The flags that the current objections require: `weaken`, `anyway` or both.
    QStringList m_accepted;
};

} // namespace

QDialog *protectFolder(Session &session, const QString &folder, QWidget *parent)
{
    return new ProtectDialog(session, folder, parent);
}

} // namespace sb::console

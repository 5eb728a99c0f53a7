#include "console/policies/policy_simulator.h"

#include "console/forms/scope_choices.h"
#include "console/requests/explanation_text.h"
#include "console/session/error_text.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/secret_name.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"
#include "shared/model/request_warning.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// JSON pointers of the server's errors, and the keys of the fields.
const std::pair<QLatin1StringView, QString> placePointers[] = {
    {"/target_provider_config/kvMount"_L1, u"kv_mount"_s},
    {"/cluster_name"_L1, u"cluster_name"_s},
    {"/project_id"_L1, u"project_id"_s},
    {"/environment"_L1, u"environment"_s}};

/// Returns `Decides`, or why the rule does not.
QString triedText(const api::ConsideredPolicy &tried, const NameOf &nameOf)
{
    if (tried.outcome == api::PolicyOutcome::Matched)
        return tr("Decides");
    if (tried.outcome == api::PolicyOutcome::Lower)
        return tr("Fits, but another rule comes first");
    if (tried.outcome == api::PolicyOutcome::WorkflowDisabled)
        return tr("Fits, but its workflow is disabled");
    if (tried.outcome == api::PolicyOutcome::Disabled)
        return tr("Disabled");
    QStringList differences;
    for (const api::SelectorMismatch &each : tried.mismatches)
        differences.append(differenceText(each, nameOf));
    return oneLine(differences.join(u"; "_s));
}

} // namespace

PolicySimulator::PolicySimulator(Session &session, NameDirectory &names, QWidget *parent)
    : FormDialog(tr("Test a request"), tr("&Test request"), Enter::Sends, parent),
      m_session(session), m_names(names), m_secret(new SecretPicker(this)),
      m_action(new QComboBox(this)), m_provider(new QComboBox(this)),
      m_place(new ScopeEditor({u"kv_mount"_s, u"cluster_name"_s, u"project_id"_s, u"environment"_s},
                              this)),
      m_verdict(new Banner(this)), m_facts(new FactList(this)), m_tried(new Card(this))
{
    setObjectName(u"simulator"_s);
    m_verdict->setObjectName(u"verdict"_s);
    m_secret->setObjectName(u"secretRef"_s);
    m_secret->setAccessibleName(tr("Secret"));
    m_secret->setToolTip(tr("A known secret fills in the other fields"));
    m_action->setObjectName(u"action"_s);
    m_action->setAccessibleName(tr("Action"));
    m_action->setToolTip(tr("What the request asks for"));
    m_action->addItem(tr("Change"), u"patch"_s);
    m_action->addItem(tr("Read"), u"read"_s);
    m_provider->setObjectName(u"provider"_s);
    m_provider->setAccessibleName(tr("Provider"));
    m_provider->setToolTip(tr("The kind of secret store"));
    for (const api::ProviderType &type : api::providerTypes)
        m_provider->addItem(type.label.toString(), type.name.toString());
    m_place->setWhenEmpty(u"kv_mount"_s, tr("The agent's default"));
    for (const QString &key : {u"cluster_name"_s, u"project_id"_s, u"environment"_s})
        m_place->setWhenEmpty(key, tr("Automatic"));
    m_place->insertField(0, tr("Secret"), m_secret);
    m_place->insertField(1, tr("Action"), m_action);
    m_place->insertField(2, tr("Provider"), m_provider);
    column().addWidget(m_place);
    column().addWidget(m_facts);
    column().addWidget(m_tried);
    column().addStretch(1);
    addBelowForm(*m_verdict);
    sendButton().setToolTip(tr("Creates no request and notifies nobody"));
    buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
    if (!session.may(model::permissions::secretList))
        m_secret->offerNoList();
    connect(m_secret, &SecretPicker::searchWanted, this, &PolicySimulator::findSecrets);
    connect(m_secret, &SecretPicker::secretChosen, this, &PolicySimulator::fillFrom);
    connect(m_secret, &QLineEdit::textChanged, this, &PolicySimulator::forgetResult);
    connect(m_place, &ScopeEditor::edited, this, &PolicySimulator::forgetResult);
    for (const QComboBox *list : {m_action, m_provider})
        connect(list, &QComboBox::currentIndexChanged, this, &PolicySimulator::forgetResult);
    const auto offer = [this] { offerPlaces(*m_place, m_names); };
    connect(&names, &NameDirectory::changed, this, offer);
    offer();
    names.refresh(NameDirectory::Kind::Environments);
    m_place->setValue({});
    forgetResult();
}

void PolicySimulator::findSecrets(const QString &words)
{
    if (!m_session.may(model::permissions::secretList))
        return;
    m_session.apis().inventory.secrets(
        {.search = words}, {.limit = SecretPicker::maxSuggested}, m_search, [this](auto answer) {
            // Without suggestions, the path can still be typed.
            if (answer)
                m_secret->suggest(std::move(answer->items), std::cref(m_names));
        });
}

void PolicySimulator::fillFrom(const api::DiscoveredSecret &secret)
{
    if (m_provider->findData(secret.providerType) < 0)
        m_provider->addItem(secret.providerType, secret.providerType);
    m_provider->setCurrentIndex(m_provider->findData(secret.providerType));
    api::Scope place;
    const auto add = [&place](const QString &key, const QString &value) {
        if (!value.isEmpty())
            place[key] = value;
    };
    add(u"kv_mount"_s, mountOf(secret));
    add(u"cluster_name"_s, secret.clusterName);
    add(u"project_id"_s, secret.projectId ? core::toText(*secret.projectId) : QString());
    add(u"environment"_s, secret.environment.value_or(QString()));
    m_place->setValue(place);
}

void PolicySimulator::send()
{
    if (m_secret->isTyped() && !api::isPlainPath(m_secret->text()) && !m_secret->chooseNamed())
        return showProblem(
            tr("No known secret has this name. Enter the path, and set its store below."));
    const api::Scope place = m_place->value();
    const auto of = [&](const QString &key) {
        const auto found = place.find(key);
        return found == place.end() ? QString() : found->second;
    };
    client::RequestDraft draft{
        {.type = api::Word<api::RequestType>::fromText(m_action->currentData().toString()),
         .targetProviderType = m_provider->currentData().toString(),
         .targetSecretRef = m_secret->text().trimmed(),
         .clusterName = of(u"cluster_name"_s),
         .environment = of(u"environment"_s)},
        of(u"project_id"_s)};
    setTone(*m_secret, draft.targetSecretRef.isEmpty() ? u"bad"_s : QString());
    if (draft.targetSecretRef.isEmpty()) {
        m_secret->setFocus();
        return showProblem(tr("Enter the path of a secret."));
    }
    if (const QString problem = m_place->problem(); !problem.isEmpty())
        return showProblem(problem);
    if (const QString mount = of(u"kv_mount"_s); !mount.isEmpty())
        draft.targetProviderConfig.insert(u"kvMount"_s, mount);
    m_session.apis().rules.simulate(draft, call(), [this](const auto &answer) {
        if (!answer)
            return showError(answer.error());
        showResult(*answer);
    });
}

void PolicySimulator::showResult(const api::Explanation &explanation)
{
    m_verdict->show(Tone::Info, QString(ruleText(explanation) + u' ' +
                                        tr("You are the requester in this test.")));
    const QString notInLock = u"not_in_lock"_s;
    m_facts->show(
        {{tr("Warnings"), explanation.warnings.contains(notInLock)
                              ? model::warningText(notInLock)
                              : explanation.quorum.value_or(api::Quorum()).warning},
         {explanation.quorum ? tr("Groups") : tr("Can approve"), approversText(explanation)},
         {tr("In an emergency"), emergencyApproversText(explanation)},
         {tr("Agents"), agentsText(explanation.agents)}});
    std::vector<CardLine> lines;
    lines.reserve(explanation.considered.size());
    for (const api::ConsideredPolicy &tried : explanation.considered)
        lines.push_back({.lead = oneLine(tried.name),
                         .leadRole = TextRole::Body,
                         .text = triedText(tried, std::cref(m_names))});
    m_tried->show(lines, {});
    makeRoom();
    if (explanation.policy)
        Q_EMIT decided(explanation.policy->id);
}

void PolicySimulator::showError(const client::ApiError &error)
{
    forgetResult();
    QStringList problems;
    for (const core::ErrorDetail &detail : error.error.details) {
        for (const auto &[pointer, key] : placePointers) {
            QComboBox *field = detail.pointer == pointer ? m_place->field(key) : nullptr;
            if (!field)
                continue;
            setTone(*field, u"bad"_s);
            if (problems.isEmpty())
                field->setFocus();
            problems.append(u"%1: %2"_s.arg(wordOfBound(key), detail.detail));
        }
    }
    showProblem(problems.isEmpty() ? problemText(error) : problems.join(u'\n'));
}

void PolicySimulator::forgetResult()
{
    setTone(*m_secret, {});
    for (const auto &[pointer, key] : placePointers)
        setTone(*m_place->field(key), {});
    call().cancel();
    clearProblem();
    m_verdict->hide();
    m_facts->show({});
    m_tried->show({}, {});
}

} // namespace sb::console

#include "moc_policy_simulator.cpp"

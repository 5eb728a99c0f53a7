#include "console/policies/policy_simulator.h"

#include "console/requests/text/explanation_text.h"
#include "console/session/error_text.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "shared/api/secret_name.h"
#include "shared/model/permission.h"
#include "shared/model/request_warning.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

PlaceFields::Place testedPlace(const QString &provider, const QString &store, const QString &mount)
{
    return {.provider = provider,
            .options = mount.isEmpty() ? QJsonObject() : QJsonObject{{u"kvMount"_s, mount}},
            .cluster = store};
}

/// Returns a line for each group: `1 from leads: Ben, Carla`.
QString testedApprovers(const api::Explanation &explanation)
{
    if (!explanation.quorum)
        return approversText(explanation);
    QStringList lines;
    for (const api::GroupVotes &group : explanation.quorum->groups) {
        const QString people =
            group.approvers.isEmpty() ? tr("nobody") : group.approvers.join(u", "_s);
        lines.append(
            oneLine(tr("%1 from %2: %3")
                        .arg(QString::number(group.minApprovers),
                             group.roleId.isNull() ? tr("anyone who can approve") : group.roleName,
                             group.hasMoreApprovers ? tr("%1 and others").arg(people) : people)));
    }
    return lines.join(u'\n');
}

/// Returns `Applies`, or the reason why the rule doesn't apply.
QString triedText(const api::ConsideredPolicy &tried, const NameOf &nameOf)
{
    if (tried.outcome == api::PolicyOutcome::Matched)
        return tr("Applies");
    if (tried.outcome == api::PolicyOutcome::Lower)
        return tr("Matches, but another rule takes precedence");
    if (tried.outcome == api::PolicyOutcome::WorkflowDisabled)
        return tr("Matches, but its workflow is disabled");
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
      m_action(new QComboBox(this)), m_place(session, this), m_verdict(new Banner(this)),
      m_facts(new FactList(this)), m_tried(new Card(this))
{
    setObjectName(u"simulator"_s);
    m_verdict->setObjectName(u"verdict"_s);
    m_secret->setObjectName(u"secretRef"_s);
    m_secret->setToolTip(tr("Choose a known secret to fill in the other fields"));
    m_action->setObjectName(u"action"_s);
    m_action->setToolTip(tr("The action being requested"));
    m_action->addItem(tr("Change"), u"patch"_s);
    m_action->addItem(tr("Read"), u"read"_s);
    setSubheading(tr("See which rule would apply. No request is created, and no one is notified."));
    addField(u"/target_secret_ref"_s, tr("&Secret"), m_secret);
    addRow(tr("&Action"), m_action);
    Fold *place = &fold(tr("Show provider, mount and store"), tr("Location"));
    for (const PlaceFields::Row &row : m_place.rows())
        addField(row.pointer, row.label, row.field);
    const auto sumUp = [this, place] {
        place->setSummary(m_place.hasPlace() ? m_place.parts().join(u" · "_s)
                                             : tr("Inferred from the name"));
    };
    sumUp();
    column().addWidget(m_facts);
    column().addWidget(m_tried);
    addBelowForm(*m_verdict);
    reserveRoom(340);
    buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
    if (!session.may(model::permissions::secretList))
        m_secret->offerNoList();
    connect(m_secret, &SecretPicker::searchWanted, this, &PolicySimulator::findSecrets);
    connect(m_secret, &SecretPicker::secretChosen, this, &PolicySimulator::fillFrom);
    connect(m_secret, &QLineEdit::textChanged, this, &PolicySimulator::forgetResult);
    connect(m_secret, &QLineEdit::textEdited, this, [this] {
        if (std::exchange(m_isPlaceFromName, false))
            m_place.fill({.provider = m_place.provider()});
    });
    connect(m_action, &QComboBox::currentIndexChanged, this, &PolicySimulator::forgetResult);
    connect(&m_place, &PlaceFields::changed, place, sumUp);
    connect(&m_place, &PlaceFields::typed, this, [this, sumUp] {
        m_isPlaceFromName = false;
        sumUp();
        forgetResult();
    });
    m_place.offerServedProviders([this] { return !m_secret->text().isEmpty(); });
    names.refresh(NameDirectory::Kind::Projects);
}

void PolicySimulator::findSecrets(const QString &words)
{
    if (!m_session.may(model::permissions::secretList))
        return;
    m_session.apis().inventory.secrets(
        {.search = words}, {.limit = SecretPicker::maxSuggested}, m_search, [this](auto response) {
            // Ignore errors, because the user can still type the path without suggestions.
            if (response)
                m_secret->suggest(std::move(response->items), std::cref(m_names),
                                  !m_place.hasPlace());
        });
}

void PolicySimulator::fillFrom(const api::DiscoveredSecret &secret)
{
    m_isPlaceFromName = true;
    m_place.forgetTyped();
    m_place.fill(testedPlace(secret.providerType, secret.clusterName, mountOf(secret)));
    // The suggestion can arrive after the user has started the test, so run it again.
    if (call().isRunning() || !m_verdict->isHidden())
        simulate();
}

/// Resolves the secret's place the same way as the real request form, then runs the test.
void PolicySimulator::send()
{
    forgetResult();
    const QString name = m_secret->text().trimmed();
    if (name.isEmpty())
        return showFault(u"/target_secret_ref"_s, tr("Enter a secret path."));
    if (m_isPlaceFromName || (m_place.hasPlace() && api::isPlainPath(name)))
        return simulate();
    m_session.apis().inventory.resolveName(name, call(), [this, name](const auto &secret) {
        if (secret)
            takeResolved(secret->location);
        else if (!api::isPlainPath(name))
            return showFault(u"/target_secret_ref"_s, problemText(secret.error()));
        simulate();
    });
}

void PolicySimulator::takeResolved(const api::Location &where)
{
    // For a plain path, the provider is enough, because the test finds the store by the same rules.
    if (m_secret->text().trimmed() == where.effectiveRef) {
        if (!m_place.hasPlace())
            m_place.fill({.provider = where.providerType});
        return;
    }
    m_secret->setText(where.effectiveRef);
    m_isPlaceFromName = true;
    m_place.forgetTyped();
    m_place.fill(testedPlace(where.providerType, where.clusterName.value_or(QString()),
                             where.kvMount.value_or(QString())));
}

void PolicySimulator::simulate()
{
    client::RequestDraft draft;
    draft.type = api::OpenEnum<api::RequestType>::fromText(m_action->currentData().toString());
    draft.targetSecretRef = m_secret->text().trimmed();
    m_place.writeTo(draft);
    forgetResult();
    m_session.apis().rules.simulate(draft, call(), [this](const auto &response) {
        if (!response)
            return showRefusal(response.error());
        showResult(*response);
    });
}

void PolicySimulator::showResult(const api::Explanation &explanation)
{
    m_verdict->showMessage(Tone::Info, QString(ruleText(explanation) + u' ' +
                                               tr("This test assumes you are the requester.")));
    const QString notInLock = u"not_in_lock"_s;
    m_facts->setFacts({{tr("Warnings"), explanation.warnings.contains(notInLock)
                                            ? model::warningText(notInLock)
                                            : explanation.quorum.value_or(api::Quorum()).warning},
                       {tr("Can approve"), testedApprovers(explanation)},
                       {tr("In an emergency"), emergencyApproversText(explanation)},
                       {tr("Tested location"), m_place.parts().join(u" · "_s)},
                       {tr("Agents"), agentsText(explanation.agents)}});
    std::vector<CardLine> lines;
    lines.reserve(explanation.considered.size());
    for (const api::ConsideredPolicy &tried : explanation.considered)
        lines.push_back({.lead = oneLine(tried.name),
                         .leadRole = TextRole::Body,
                         .text = triedText(tried, std::cref(m_names))});
    m_tried->setLines(lines, {});
    if (explanation.policy)
        Q_EMIT decided(explanation.policy->id);
}

void PolicySimulator::forgetResult()
{
    call().cancel();
    clearProblem();
    m_verdict->hide();
    m_facts->setFacts({});
    m_tried->setLines({}, {});
}

} // namespace sb::console

#include "moc_policy_simulator.cpp"

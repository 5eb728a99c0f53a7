// ArgoCD endpoints, their applications, and the secrets that each application uses.
#include "console/forms/form_fields.h"
#include "console/forms/password_field.h"
#include "console/forms/record_form.h"
#include "console/pages/record_panel.h"
#include "console/pages/records.h"
#include "console/tables/columns.h"
#include "shared/model/permission.h"

#include <QPlainTextEdit>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::ArgocdApplication;
using api::ArgocdEndpoint;
using api::GitopsAppMapping;
using client::ApiResult;
using client::GitopsApi;
using client::PeopleCallback;

namespace {

/// Returns `Online`, `Error`, `Not checked yet` or `Disabled`.
QString healthText(const ArgocdEndpoint &endpoint)
{
    if (!endpoint.enabled)
        return tr("Disabled");
    if (!endpoint.lastHealthAt)
        return tr("Not checked yet");
    return endpoint.healthError.isEmpty() ? tr("Online") : tr("Error");
}

Tone healthTone(const ArgocdEndpoint &endpoint)
{
    if (!endpoint.enabled || !endpoint.lastHealthAt)
        return Tone::Muted;
    return endpoint.healthError.isEmpty() ? Tone::Good : Tone::Bad;
}

QString healthIcon(const ArgocdEndpoint &endpoint)
{
    if (!endpoint.enabled)
        return u"cancel"_s;
    if (!endpoint.lastHealthAt)
        return u"clock"_s;
    return endpoint.healthError.isEmpty() ? u"done"_s : u"error"_s;
}

std::vector<Column<ArgocdEndpoint>> endpointColumns()
{
    return {nameColumn(u"name"_s, tr("Name"), 176, &ArgocdEndpoint::name),
            textColumn(u"url"_s, tr("Address"), 304, &ArgocdEndpoint::baseUrl),
            {.id = u"health"_s,
             .title = tr("Status"),
             .text = healthText,
             .width = 152,
             .toolTip =
                 [](const ArgocdEndpoint &row) {
                     return row.healthError.isEmpty() ? healthText(row) : row.healthError;
                 },
             .tone = healthTone,
             .icon = healthIcon},
            timeColumn(u"asked"_s, tr("Last checked"), 128, &ArgocdEndpoint::lastHealthAt)};
}

/// The words are ArgoCD's health and sync states.
Tone toneOfWord(const QString &word)
{
    if (word == "Healthy"_L1 || word == "Synced"_L1)
        return Tone::Good;
    if (word == "Degraded"_L1 || word == "Missing"_L1)
        return Tone::Bad;
    return word == "OutOfSync"_L1 ? Tone::Warning : Tone::Muted;
}

std::vector<Fact> endpointFacts(const ArgocdEndpoint &endpoint)
{
    return {
        {tr("Address"), endpoint.baseUrl, true},
        {tr("Status"), healthText(endpoint)},
        {tr("Last error"), endpoint.healthError},
        {tr("Last checked"), endpoint.lastHealthAt ? exactText(*endpoint.lastHealthAt) : QString()},
        {tr("Certificate name"), endpoint.tlsServerName},
        {tr("Added"), exactText(endpoint.createdAt)}};
}

Confirmation endpointEnabling(const ArgocdEndpoint &endpoint)
{
    return {.title = tr("Enable ArgoCD server “%1”?").arg(oneLine(endpoint.name)),
            .what = tr("The rollout of recent changes is checked again."),
            .action = tr("E&nable server"),
            .isDanger = false};
}

Confirmation endpointDisabling(const ArgocdEndpoint &endpoint)
{
    return {.title = tr("Disable ArgoCD server “%1”?").arg(oneLine(endpoint.name)),
            .what =
                tr("Until you enable it again, requests do not show whether its applications use "
                   "the new values."),
            .action = tr("&Disable server"),
            .isDanger = false};
}

Confirmation endpointRemoval(const ArgocdEndpoint &endpoint)
{
    return {.title = tr("Remove ArgoCD server “%1”?").arg(oneLine(endpoint.name)),
            .what =
                tr("Its token and its mappings are deleted. Running checks end without a result."),
            .action = tr("&Remove server"),
            .name = endpoint.name};
}

Confirmation mappingRemoval(const GitopsAppMapping &mapping)
{
    return {.title = tr("Remove the mapping of “%1”?").arg(oneLine(mapping.applicationName)),
            .what = tr("The application is no longer checked after a change of these secrets."),
            .action = tr("&Remove mapping")};
}

/// Removes trailing line breaks and spaces, which a pasted token often has.
std::string_view withoutEnd(std::string_view token)
{
    while (!token.empty() && (token.back() == '\n' || token.back() == '\r' || token.back() == ' '))
        token.remove_suffix(1);
    return token;
}

class NewEndpointDialog final : public FormFields<ArgocdEndpoint, FormDialog>, public SecretHolder
{
public:
    NewEndpointDialog(Session &session, QWidget *parent)
        : FormFields(tr("Add ArgoCD server"), tr("&Add server"), Enter::Sends, parent),
          m_session(session), m_token(new PasswordField(this))
    {
        setObjectName(u"newEndpointDialog"_s);
        line(u"name"_s, tr("&Name"), &ArgocdEndpoint::name,
             {.tip = tr("Shown in lists and mappings"),
              .placeholder = tr("For example production"),
              .whenEmpty = tr("Enter a name.")});
        line(u"base_url"_s, tr("A&ddress"), &ArgocdEndpoint::baseUrl,
             {.tip = tr("The address of its web page"),
              .placeholder = u"https://argocd.example.org"_s,
              .whenEmpty = tr("Enter the address.")});
        m_token->setObjectName(u"token"_s);
        addField(u"/token_b64"_s, tr("&Token"), m_token,
                 tr("A token that can only read applications. It is never shown again."));
        addCertificate();
        line(u"tls_server_name"_s, tr("Certi&ficate name"), &ArgocdEndpoint::tlsServerName,
             {.hint = tr("Optional. The name in the server's certificate, if it differs from the "
                         "address."),
              .placeholder = tr("The host in the address")});
        setMinimumWidth(600);
    }

    void forget() override
    {
        m_taken = {};
        m_token->setPlaceholderText({});
    }

protected:
    void send() override
    {
        if (!isValid())
            return;
        if (const core::SecretBytes typed = m_token->take(); !typed.isEmpty())
            m_taken = core::SecretBytes::copyOf(withoutEnd(typed.view()));
        if (m_taken.isEmpty())
            return showFault(u"/token_b64"_s, tr("Enter a token."));
        m_token->setPlaceholderText(tr("As typed before"));
        QObject *context = call().start();
        m_session.apis().gitops.createEndpoint(typed(), m_taken, key().text(), context,
                                               closing<ArgocdEndpoint>());
    }

private:
    void addCertificate()
    {
        auto *pem = new QPlainTextEdit(this);
        pem->setTabChangesFocus(true);
        pem->setFont(fontOf(TextRole::Mono));
        pem->setPlaceholderText(u"-----BEGIN CERTIFICATE-----"_s);
        pem->setFixedHeight(pem->fontMetrics().height() * 4 + spacing::two);
        add(u"tls_ca_pem"_s, tr("CA &certificate"), pem, &QPlainTextEdit::textChanged,
            {.hint = tr("Optional. In PEM format. Leave empty if a public authority issued the "
                        "server's certificate.")},
            {.read = [=](ArgocdEndpoint &endpoint) {
                endpoint.tlsCaPem = pem->toPlainText().trimmed();
            }});
    }

    Session &m_session;
    PasswordField *m_token;
    /// Token as it was sent, kept for a retry.
    core::SecretBytes m_taken;
};

/// Hidden when the server has GitOps disabled.
class IntegrationsPage final : public RecordPage<ArgocdEndpoint>
{
public:
    IntegrationsPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent),
          m_mayEdit(session().may(model::permissions::integrationEdit))
    {
        Record<ArgocdEndpoint> record = endpoints(session());
        record.list = [this](const client::PageRequest &page, QObject *caller,
                             const PeopleCallback<client::Page<ArgocdEndpoint>> &done) {
            session().apis().gitops.endpoints(
                page, caller, [this, done](ApiResult<client::Page<ArgocdEndpoint>> answer) {
                    if (answer)
                        learn(Support::Yes);
                    else if (answer.error().status == 404)
                        learn(Support::No);
                    done(std::move(answer));
                });
        };
        start(std::move(record));
        const auto changed = [this](const QString &notice) {
            tell({.text = notice});
            reload();
        };
        m_mappings =
            new RecordPanel<GitopsAppMapping>(u"mappings"_s, tr("Mappings"), mappings(), this);
        m_mappings->setChanged(changed);
        addPanel(0, *m_mappings, tr("&Mappings"));
        if (m_mayEdit) {
            m_applications = new RecordPanel<ArgocdApplication>(
                u"applications"_s, tr("Applications"), applications(), this);
            m_applications->setChanged(changed);
            addPanel(1, *m_applications, tr("A&pplications"));
            // Other applications are fetched when the user opens their tab.
            connect(&detail().tabs(), &QTabWidget::currentChanged, this, [this] {
                if (m_applications->rows().state() == TableModel::State::Empty)
                    fetchApplications();
            });
        }
        detail().tabs().setCurrentIndex(0);
        connect(&names(), &NameDirectory::changed, this, &IntegrationsPage::refreshPanels);
    }

    ~IntegrationsPage() override
    {
        // The panels show names and mappings, so they are deleted before those. The tabs must not
        // react to that.
        detail().tabs().disconnect(this);
        delete m_mappings;
        delete m_applications;
    }

    [[nodiscard]] bool isOffered() const override { return m_support == Support::Yes; }

    /// True until the server's reply shows whether GitOps is enabled.
    [[nodiscard]] bool refreshesInBackground() const override
    {
        return m_support == Support::Unknown;
    }

protected:
    void fetchRelated() override
    {
        if (!isOffered())
            return;
        RecordPage::fetchRelated();
        m_mappings->reload();
    }

    void showRow(int row) override
    {
        RecordPage::showRow(row);
        const QUuid id = model().at(row).id;
        if (id == m_shown)
            return;
        m_shown = id;
        m_mappings->showKnown(ownMappings());
        if (m_applications) {
            m_applications->clear();
            fetchApplications();
        }
    }

private:
    enum class Support { Unknown, Yes, No };

    void learn(Support support)
    {
        if (m_support == support)
            return;
        m_support = support;
        Q_EMIT offerChanged();
    }

    void refreshPanels()
    {
        m_mappings->rows().refreshTexts();
        if (m_applications)
            m_applications->rows().refreshTexts();
    }

    /// Returns those of the selected server.
    std::vector<GitopsAppMapping> ownMappings() const
    {
        std::vector<GitopsAppMapping> own;
        std::copy_if(m_known.begin(), m_known.end(), std::back_inserter(own),
                     [this](const auto &mapping) { return mapping.endpointId == m_shown; });
        return own;
    }

    /// Fetches the mappings of all servers, and returns those of the selected one.
    void fetchMappings(const QString &cursor, QObject *context,
                       const PeopleCallback<client::Page<GitopsAppMapping>> &done,
                       const std::vector<GitopsAppMapping> &before)
    {
        session().apis().gitops.mappings(
            {.limit = largestPage, .cursor = cursor}, context,
            [=, this](ApiResult<client::Page<GitopsAppMapping>> answer) {
                if (!answer)
                    return done(std::move(answer));
                std::vector<GitopsAppMapping> all = before;
                std::move(answer->items.begin(), answer->items.end(), std::back_inserter(all));
                if (!answer->nextCursor.isEmpty())
                    return fetchMappings(answer->nextCursor, context, done, all);
                m_known = std::move(all);
                done(client::Page<GitopsAppMapping>{.items = ownMappings()});
                refreshPanels();
            });
    }

    /// Returns the secrets that the application uses according to its mappings.
    QString secretsOf(const ArgocdApplication &application)
    {
        QStringList secrets;
        for (const GitopsAppMapping &mapping : ownMappings()) {
            if (isMapped(application, mapping, m_applications->rows().rows()))
                secrets.append(boundsText(api::rulesOf(mapping), std::cref(names())));
        }
        return secrets.join(u"; "_s);
    }

    /// True for an ArgoCD server whose address and token were never used.
    bool isUnchecked()
    {
        const int row = model().rowOf(core::toText(m_shown));
        return row >= 0 && model().at(row).enabled && !model().at(row).lastHealthAt;
    }

    void fetchApplications()
    {
        // The first call shows whether the address and the token of a new server are right, so it
        // does not wait until the user opens the tab.
        if (!m_shown.isNull() && (m_applications->isVisible() || isUnchecked()))
            m_applications->reload();
    }

    QDialog *map(const GitopsAppMapping &mapping, QWidget *parent)
    {
        return newMapping(session(), names(), mapping, parent);
    }

    Record<GitopsAppMapping> mappings();
    Record<ArgocdApplication> applications();

    bool m_mayEdit;
    RecordPanel<GitopsAppMapping> *m_mappings = nullptr;
    RecordPanel<ArgocdApplication> *m_applications = nullptr;
    /// Mappings of all servers.
    std::vector<GitopsAppMapping> m_known;
    Support m_support = Support::Unknown;
    QUuid m_shown;
};

Record<GitopsAppMapping> IntegrationsPage::mappings()
{
    Record<GitopsAppMapping> record{
        .one = tr("mapping"),
        .many = tr("mappings"),
        .empty = {.icon = u"secret"_s,
                  .title = tr("No mappings"),
                  .detail = tr("A mapping names the secrets that an application uses. After a "
                               "change, the application is checked.")},
        .columns = mappingColumns(std::cref(names())),
        .list = [this](const client::PageRequest &, QObject *context,
                       const PeopleCallback<client::Page<GitopsAppMapping>> &done) {
            fetchMappings({}, context, done, {});
        }};
    if (!m_mayEdit)
        return record;
    record.empty.action = tr("Map application…");
    record.creation = {
        .name = u"newMapping"_s,
        .text = tr("Map appl&ication…"),
        .what = tr("Names the secrets that it uses, so that it is checked after a change"),
        .icon = u"add"_s,
        .dialog = [this](const GitopsAppMapping &,
                         QWidget *parent) { return map({.endpointId = m_shown}, parent); },
        .notice = always(tr("Application mapped."))};
    record.actions = {{.name = u"deleteMapping"_s,
                       .text = tr("R&emove…"),
                       .what = tr("The application is no longer checked after a change"),
                       .question = mappingRemoval,
                       .call = callById(session(), &BrokerApis::gitops, &GitopsApi::removeMapping),
                       .notice = always(tr("Mapping removed.")),
                       .isDangerous = true}};
    return record;
}

Record<ArgocdApplication> IntegrationsPage::applications()
{
    const auto list = [this](const client::PageRequest &, QObject *context,
                             const PeopleCallback<client::Page<ArgocdApplication>> &done) {
        session().apis().gitops.applications(
            m_shown, context, [this, done](ApiResult<client::Page<ArgocdApplication>> answer) {
                done(std::move(answer));
                // The call has updated the endpoint's health.
                refresh();
            });
    };
    const auto dialog = [this](const ArgocdApplication &application, QWidget *parent) {
        return map({.endpointId = m_shown,
                    .applicationName = application.name,
                    .applicationNamespace = application.applicationNamespace,
                    .projectName = application.project},
                   parent);
    };
    return {.one = tr("application"),
            .many = tr("applications"),
            .empty = {.icon = u"integration"_s,
                      .title = tr("No applications"),
                      .detail = tr("Check which applications the token of this ArgoCD server can "
                                   "read.")},
            .columns =
                applicationColumns([this](const ArgocdApplication &row) { return secretsOf(row); }),
            .list = list,
            .actions = {{.name = u"mapApplication"_s,
                         .text = tr("Map appl&ication…"),
                         .what = tr("Names the secrets that it uses, so that it is checked after a "
                                    "change"),
                         .icon = u"add"_s,
                         .dialog = dialog,
                         .notice = always(tr("Application mapped.")),
                         .isUsual = true}}};
}

} // namespace

std::vector<Column<ArgocdApplication>>
applicationColumns(const std::function<QString(const ArgocdApplication &)> &secretsOf)
{
    const auto text = [](const QString &id, const QString &title, int width, int rank,
                         QString ArgocdApplication::*member) -> Column<ArgocdApplication> {
        return {.id = id, .title = title, .text = member, .width = width, .rank = rank};
    };
    const auto state = [](const QString &id, const QString &title,
                          QString ArgocdApplication::*member) -> Column<ArgocdApplication> {
        return {.id = id,
                .title = title,
                .text = member,
                .width = 112,
                .tone = [=](const ArgocdApplication &row) { return toneOfWord(row.*member); }};
    };
    return {nameColumn(u"name"_s, tr("Application"), 200, &ArgocdApplication::name),
            text(u"namespace"_s, tr("Namespace"), 128, 1, &ArgocdApplication::applicationNamespace),
            text(u"project"_s, tr("ArgoCD project"), 144, 2, &ArgocdApplication::project),
            text(u"cluster"_s, tr("Cluster"), 144, 3, &ArgocdApplication::destinationCluster),
            state(u"health"_s, tr("Health"), &ArgocdApplication::healthStatus),
            state(u"sync"_s, tr("Sync"), &ArgocdApplication::syncStatus),
            {.id = u"secrets"_s, .title = tr("Uses secrets"), .text = secretsOf, .width = 200}};
}

std::vector<Column<GitopsAppMapping>> mappingColumns(const NameOf &nameOf)
{
    return {
        nameColumn(u"application"_s, tr("Application"), 200, &GitopsAppMapping::applicationName),
        {.id = u"rules"_s,
         .title = tr("Uses secrets"),
         .text = [=](const GitopsAppMapping &row) { return boundsText(api::rulesOf(row), nameOf); },
         .width = 400},
        textColumn(u"namespace"_s, tr("Namespace"), 128, &GitopsAppMapping::applicationNamespace),
        textColumn(u"project"_s, tr("ArgoCD project"), 144, &GitopsAppMapping::projectName)};
}

bool isMapped(const ArgocdApplication &application, const GitopsAppMapping &mapping,
              const std::vector<ArgocdApplication> &all)
{
    if (mapping.applicationName != application.name ||
        (!mapping.projectName.isEmpty() && mapping.projectName != application.project))
        return false;
    if (!mapping.applicationNamespace.isEmpty())
        return mapping.applicationNamespace == application.applicationNamespace;
    // That of ArgoCD, whose name only ArgoCD knows. Usually, it is this one.
    const QString usual = u"argocd"_s;
    return application.applicationNamespace == usual ||
           std::none_of(all.begin(), all.end(), [&](const ArgocdApplication &each) {
               return each.name == application.name && each.applicationNamespace == usual;
           });
}

PageEntry integrationsPage()
{
    return pageOf<IntegrationsPage>({.id = u"integrations"_s,
                                     .title = tr("Integrations"),
                                     .icon = u"integration"_s,
                                     .isMadeAtOnce = true});
}

Record<ArgocdEndpoint> endpoints(Session &session)
{
    Record<ArgocdEndpoint> record{
        .one = tr("server"),
        .many = tr("servers"),
        .empty = {.title = tr("No ArgoCD servers"),
                  .detail =
                      tr("With ArgoCD, requests show whether applications use the new values.")},
        .columns = endpointColumns(),
        .title = &ArgocdEndpoint::name,
        .facts = endpointFacts,
        .names = {NameDirectory::Kind::Projects, NameDirectory::Kind::Environments}};
    if (!session.may(model::permissions::integrationEdit))
        return record;
    record.creation = {.name = u"newEndpoint"_s,
                       .text = tr("A&dd ArgoCD server…"),
                       .what = tr("Requests then show whether applications use the new values"),
                       .dialog = [&](const ArgocdEndpoint &,
                                     QWidget *parent) { return newEndpoint(session, parent); },
                       .notice = always(tr("ArgoCD server added. Map its applications next."))};
    record.actions = {
        {.name = u"enableEndpoint"_s,
         .text = tr("E&nable…"),
         .what = tr("Checks the rollout of changes again"),
         .icon = u"done"_s,
         .question = endpointEnabling,
         .call = callById(session, &BrokerApis::gitops, &GitopsApi::setEndpointEnabled, true),
         .notice = always(tr("ArgoCD server enabled.")),
         .isShown = [](const ArgocdEndpoint &endpoint) { return !endpoint.enabled; }},
        {.name = u"disableEndpoint"_s,
         .text = tr("Disa&ble…"),
         .what = tr("Stops checks until it is enabled again"),
         .icon = u"cancel"_s,
         .question = endpointDisabling,
         .call = callById(session, &BrokerApis::gitops, &GitopsApi::setEndpointEnabled, false),
         .notice = always(tr("ArgoCD server disabled.")),
         .isShown = &ArgocdEndpoint::enabled},
        {.name = u"deleteEndpoint"_s,
         .text = tr("&Remove…"),
         .what = tr("Also removes its token and its mappings"),
         .question = endpointRemoval,
         .call = callById(session, &BrokerApis::gitops, &GitopsApi::removeEndpoint),
         .notice = always(tr("ArgoCD server removed.")),
         .isDangerous = true}};
    return record;
}

QDialog *newEndpoint(Session &session, QWidget *parent)
{
    return new NewEndpointDialog(session, parent);
}

QDialog *newMapping(Session &session, NameDirectory &names, const GitopsAppMapping &mapping,
                    QWidget *parent)
{
    auto *form = new RecordForm<GitopsAppMapping>(u"newMappingDialog"_s, tr("Map application"),
                                                  tr("&Map application"), mapping, parent);
    form->line(
        u"application_name"_s, tr("&Application"), &GitopsAppMapping::applicationName,
        {.tip = tr("Its name in ArgoCD"), .whenEmpty = tr("Enter the name of the application.")});
    form->line(u"application_namespace"_s, tr("Name&space"),
               &GitopsAppMapping::applicationNamespace,
               {.hint = tr("Optional. The namespace of the Application resource."),
                .placeholder = tr("ArgoCD's own namespace")});
    form->line(u"project_name"_s, tr("Argo&CD project"), &GitopsAppMapping::projectName,
               {.hint = tr("Optional. If set, the application must belong to it."),
                .placeholder = tr("Any project")});
    // Must stay the last field: its empty pointer matches every error that no other field shows.
    // The call sends the rules as they are typed, so the mapping need not have them.
    ScopeEditor *rules = form->bounds(
        {}, tr("&Uses secrets"), {api::rulesOf, [](GitopsAppMapping &, const api::Scope &) {}},
        {u"provider_type"_s, u"secret_ref_prefix"_s, u"environment"_s, u"project_id"_s,
         u"cluster_name"_s},
        names,
        {.hint = tr("Fill in at least one field. After a change of a matching secret, the "
                    "application is checked until it uses the new values."),
         .whenEmpty = tr("Fill in at least one field.")});
    if (!mapping.applicationName.isEmpty())
        rules->setFocus();
    const auto create = [&session, rules](const GitopsAppMapping &typed, const QString &key,
                                          QObject *context, PeopleCallback<GitopsAppMapping> done) {
        session.apis().gitops.createMapping(typed, rules->value(), key, context, std::move(done));
    };
    return form->start(600, {.create = create});
}

} // namespace sb::console

// The table of secret store types, and their options in `target_provider_config`. The server,
// agents, sbctl, the console and the published schemas all use it. “How to add a provider” in
// agent/README.md describes what else a new type needs.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include <QString>
#include <QStringList>
#include <QStringView>

namespace sb::api {

enum class OptionForm {
    /// The path of a mount. An option of this form must be named `kvMount`, because the database
    /// expects that.
    Mount,
    /// A path that is prepended to the secret's name.
    Prefix,
    /// A JSON object with string values.
    Texts,
};

struct ProviderOption
{
    QStringView name;
    OptionForm form;
    /// The label in the console, where `&` marks the access key. If empty, the console has no field
    /// for the option.
    QStringView label = {};
    /// The help text in sbctl. If empty, sbctl has no flag for the option.
    QStringView help = {};
};

/// The console's field for `ProviderType::agentSetting`.
struct SettingField
{
    /// `&` marks the access key.
    QStringView label = {};
    QStringView tip = {};
    /// Every valid value starts with this.
    QStringView beginning = {};
};

enum class LeadingSlash { Never, Optional, Required };

struct ProviderType
{
    QStringView name;
    /// The display name in the console.
    QStringView label;
    /// Names that people may try instead, separated by spaces. Only used for suggestions.
    QStringView mistakenNames = {};
    /// The agent setting that enables a store of this type, with an example value. Empty if
    /// sb-agent doesn't support the type.
    QStringView agentSetting = {};
    SettingField settingField = {};
    /// The setting that makes an agent log in with its machine's identity. Empty if no setting is
    /// needed.
    QStringView machineIdentitySetting = {};
    /// The store can't share its name with a store of another type, because that makes `STORE:PATH`
    /// ambiguous. An agent won't serve both, and `sbctl agent create` warns. Set this for every new
    /// type.
    bool needsOwnStoreName = false;
    std::span<const ProviderOption> options = {};
    /// Slashes divide names into folders.
    bool hasFolders = true;
    LeadingSlash leadingSlash = LeadingSlash::Never;
    /// The store also accepts an ARN in place of a name. Requests must not use one.
    bool hasArns = false;
    /// Names that differ only in case refer to the same secret.
    bool ignoresCase = false;
    /// The key `value` means the whole content of a secret, even if that is a JSON object.
    bool hasValueKey = false;
    /// `sbctl change` needs no `--key` for a secret that is known to hold a single value.
    bool impliesValueKey = false;
    /// A secret that is a single value can be binary.
    bool allowsBinarySecrets = false;
    /// The content of a secret can't be empty or contain `{{…}}`.
    bool rejectsEmptyAndTemplates = false;
    /// Listings include secrets that have no value yet.
    bool listsSecretsWithoutValue = false;
    /// The store keeps earlier versions of a secret, from which a change can be undone.
    bool keepsVersions = false;
    /// People can look up a version in the store. If false, agents merely make up version numbers
    /// in order to detect other writers.
    bool hasReadableVersions = true;
    /// Version names are never reused, even if a secret is recreated. In other stores, two versions
    /// with the same name can only be distinguished by their creation time.
    bool hasUniqueVersions = false;
    /// Versions are numbered from 1 in the order they were written.
    bool hasNumberedVersions = false;
    /// How much a version's creation time can vary between responses from the store.
    std::int64_t versionTimeSlackSeconds = 0;
    /// The store deletes a secret when it expires, so the expiry date doesn't indicate how long the
    /// value is valid.
    bool deletesAtExpiry = false;
    /// The maximum size of a secret, including all its keys. Unset if it depends on the store's
    /// settings.
    std::optional<std::size_t> maxBytes = {};
    /// How long after a change a listing can still show the old state.
    std::int64_t listingLagSeconds = 0;
    /// A regular expression that a secret's entire name must match. Empty if the store has none.
    QStringView namePattern = {};
    /// Message for a name that does not match `namePattern`.
    QStringView nameRule = {};
    /// Agents can delete a secret and later restore it.
    bool canDelete = false;
    /// A delete removes all versions, so it can't be tied to the version that the approvers saw.
    /// The deleted secret keeps its name, and attempts to change it fail. In other stores, a change
    /// creates a new secret, after which the old one can't be restored.
    bool deletesAllVersions = false;
    /// Explains to the approvers of a delete what happens to the values. Set along with
    /// `canDelete`.
    QStringView afterDelete = {};
    /// The store's secrets are database roles, and each read creates a temporary database user.
    /// They can't be changed.
    bool createsDatabaseUsers = false;
};

inline constexpr std::array vaultOptions{
    ProviderOption{.name = u"kvMount",
                   .form = OptionForm::Mount,
                   .label = u"KV &mount",
                   .help = u"Mount path of the KV engine"},
    ProviderOption{.name = u"kvPrefix",
                   .form = OptionForm::Prefix,
                   .label = u"KV prefi&x",
                   .help = u"Path prepended to the secret name"}};

inline constexpr std::array awsOptions{
    ProviderOption{.name = u"tagFilter", .form = OptionForm::Texts}};

inline constexpr std::array providerTypes{
    ProviderType{.name = u"vault",
                 .label = u"Vault",
                 .agentSetting = u"SB_VAULT_ADDR=https://vault.example.org:8200",
                 .settingField = {.label = u"Vault &address",
                                  .tip = u"The address the agent uses to reach Vault or OpenBao",
                                  .beginning = u"https://"},
                 .options = vaultOptions,
                 .keepsVersions = true,
                 .hasNumberedVersions = true,
                 .canDelete = true,
                 .afterDelete = u"Earlier versions remain readable in Vault."},
    ProviderType{
        .name = u"aws-sm",
        .label = u"AWS Secrets Manager",
        .agentSetting = u"SB_AWS_REGION=eu-central-1",
        .settingField = {.label = u"AWS &region",
                         .tip = u"The agent finds credentials the same way as the AWS CLI"},
        .options = awsOptions,
        .leadingSlash = LeadingSlash::Optional,
        .hasArns = true,
        .allowsBinarySecrets = true,
        .listsSecretsWithoutValue = true,
        .keepsVersions = true,
        .hasUniqueVersions = true,
        .maxBytes = std::size_t{64} * 1024,
        // AWS documents five minutes for ListSecrets.
        .listingLagSeconds = 300,
        // Secrets that an AWS service creates start with the service's name, as in `rds!db-1`.
        .namePattern = u"(?=.{1,512}\\z)(?:[a-z0-9-]+!)?[A-Za-z0-9/_+=.@-]+",
        .nameRule = u"AWS does not accept this name. Use up to 512 characters: unaccented letters, "
                    u"digits and /_+=.@-",
        .canDelete = true,
        .deletesAllVersions = true,
        .afterDelete = u"AWS permanently deletes all versions after 30 days."},
    ProviderType{
        .name = u"kubernetes",
        .label = u"Kubernetes",
        .agentSetting = u"SB_KUBERNETES_CONFIG=in-cluster",
        .settingField =
            {.label = u"&Kubeconfig",
             .tip = u"Path to the kubeconfig, or in-cluster to use the agent pod's account"},
        .maxBytes = std::size_t{1024} * 1024,
        .namePattern = u"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?/(?=.{1,253}\\z)"
                       "[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"
                       "(?:\\.[a-z0-9](?:[a-z0-9-]*[a-z0-9])?)*",
        .nameRule = u"Kubernetes secret names must be in the form NAMESPACE/NAME, using lowercase "
                    u"letters, digits and “-”."},
    ProviderType{
        .name = u"file",
        .label = u"Files",
        .agentSetting = u"SB_FILE_ROOT=/srv/secrets",
        .settingField = {.label = u"&Directory",
                         .tip =
                             u"A directory on the agent's machine with one .json file per secret",
                         .beginning = u"/"},
        .hasReadableVersions = false,
        .canDelete = true,
        .afterDelete = u"The file is only renamed, so the same users can still read it."},
    ProviderType{.name = u"azure-kv",
                 .label = u"Azure Key Vault",
                 .agentSetting = u"SB_AZURE_VAULT_URL=https://shop.vault.azure.net",
                 .settingField = {.label = u"Key Va&ult",
                                  .tip = u"The vault's address, as shown in the Azure portal",
                                  .beginning = u"https://"},
                 .machineIdentitySetting = u"SB_AZURE_MANAGED_IDENTITY=true",
                 .hasFolders = false,
                 .ignoresCase = true,
                 .hasValueKey = true,
                 .keepsVersions = true,
                 .maxBytes = std::size_t{25} * 1024,
                 .namePattern = u"[A-Za-z0-9-]{1,127}",
                 .nameRule = u"Azure does not accept this name. Use up to 127 characters: "
                             u"unaccented letters, digits and “-”.",
                 .canDelete = true,
                 .deletesAllVersions = true,
                 .afterDelete =
                     u"Azure may permanently delete all versions in as little as 7 days."},
    ProviderType{.name = u"gcp-sm",
                 .label = u"Google Secret Manager",
                 .agentSetting = u"SB_GCP_PROJECT=shop-prod",
                 .settingField = {.label = u"&Google project",
                                  .tip = u"ID of the project that holds the secrets"},
                 .machineIdentitySetting = u"SB_GCP_METADATA=true",
                 .hasFolders = false,
                 .hasValueKey = true,
                 .allowsBinarySecrets = true,
                 .listsSecretsWithoutValue = true,
                 .keepsVersions = true,
                 .hasNumberedVersions = true,
                 // Google doesn't promise the same time in every response.
                 .versionTimeSlackSeconds = 1,
                 .deletesAtExpiry = true,
                 .maxBytes = std::size_t{64} * 1024,
                 // Google documents that the delay is usually minutes, but can be a few hours.
                 .listingLagSeconds = std::int64_t{3} * 3600,
                 .namePattern = u"[A-Za-z0-9_-]{1,255}",
                 .nameRule = u"Google does not accept this name. Use up to 255 characters: "
                             u"unaccented letters, digits, “-” and “_”."},
    ProviderType{
        .name = u"aws-params",
        .label = u"AWS Parameter Store",
        .mistakenNames = u"aws-ssm ssm",
        .agentSetting = u"SB_AWS_PARAMS_REGION=eu-central-1",
        .settingField = {.label = u"Parameter Store reg&ion",
                         .tip = u"The agent finds credentials the same way as the AWS CLI"},
        .needsOwnStoreName = true,
        .leadingSlash = LeadingSlash::Required,
        .hasArns = true,
        .hasValueKey = true,
        .impliesValueKey = true,
        .rejectsEmptyAndTemplates = true,
        .keepsVersions = true,
        .hasNumberedVersions = true,
        // AWS doesn't promise the same precision in every response.
        .versionTimeSlackSeconds = 1,
        // This is the advanced tier's limit. The agent checks the limit of the parameter's own
        // tier.
        .maxBytes = std::size_t{8} * 1024,
        // DescribeParameters is eventually consistent. AWS documents no upper bound.
        .listingLagSeconds = 300,
        // AWS also accepts `NAME:3`, `NAME:label`, ARNs, surrounding spaces, and `flat`
        // for `/flat`, each of which would bypass rules. Below `/aws/`, it even returns
        // secrets from Secrets Manager.
        .namePattern = u"(?=.{2,950}\\z)(?!/(?i:aws)/)"
                       "(?:/(?!\\.\\.?(?:/|\\z))[A-Za-z0-9_.-]+)+",
        .nameRule = u"A parameter name must look like /shop/prod/DB_PASSWORD: up to 950 "
                    "ASCII letters, digits and “_.-/”, with a leading slash and no version "
                    "or label. Names under /aws/ are reserved."},
    ProviderType{.name = u"vault-db",
                 .label = u"Vault database users",
                 .agentSetting = u"SB_VAULT_DB_MOUNT=database",
                 .settingField = {.label = u"Data&base mount",
                                  .tip = u"The mount of Vault's database secrets engine"},
                 .needsOwnStoreName = true,
                 .hasFolders = false,
                 .hasReadableVersions = false,
                 .namePattern = u"[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?",
                 .nameRule = u"A role name can only contain ASCII letters, digits and “_.-”, and "
                             "can't start or end with “.” or “-”.",
                 .createsDatabaseUsers = true},
    // The type for custom agents (docs/agent-protocol.md). An undo works only if the agent also has
    // the `undo` ability.
    ProviderType{.name = u"other",
                 .label = u"Other store",
                 .needsOwnStoreName = true,
                 .keepsVersions = true}};

/// The key that represents a whole secret, see `ProviderType::hasValueKey`.
inline constexpr QStringView valueKey = u"value";

/// Returns the names in the table's order.
[[nodiscard]] const QStringList &providerTypeNames();

/// Returns the names of the types for which `fact` is true.
[[nodiscard]] QStringList providerTypesWith(bool ProviderType::*fact);

/// Returns the error message for an unknown type. It suggests the type that was probably intended.
[[nodiscard]] QString unknownProviderType(QStringView type);

/// Returns null for an unknown type.
[[nodiscard]] const ProviderType *findProviderType(QStringView type);

/// Returns the row of a type, or a row with the defaults for an unknown type.
[[nodiscard]] const ProviderType &factsOf(QStringView type);

/// Returns whether stores of this type have mounts.
[[nodiscard]] bool hasMounts(QStringView type);

/// Returns whether `key` means the whole content of a secret in stores of this type.
[[nodiscard]] bool isValueKey(QStringView type, QStringView key);

/// Normalizes a secret name or prefix to the form that the server compares for this store type.
[[nodiscard]] QString foldedName(QStringView type, const QString &name);

/// Returns the type's options, or an empty list for an unknown type.
[[nodiscard]] std::span<const ProviderOption> providerOptions(QStringView type);

/// Returns null if the type has no such option.
[[nodiscard]] const ProviderOption *findProviderOption(QStringView type, QStringView name);

/// Returns the names of the type's options, joined by `separator`.
[[nodiscard]] QString providerOptionNames(QStringView type, const QString &separator);

} // namespace sb::api

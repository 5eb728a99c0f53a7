#include "cli/app/completion_scripts.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString bashScript = uR"bash(# bash completion for sbctl, printed by: sbctl completion bash
_sbctl() {
    local line=${COMP_LINE:0:COMP_POINT} words=() word at
    # bash splits words at the characters of COMP_WORDBREAKS, for example ada@example.org.
    for ((at = 0; at <= COMP_CWORD; ++at)); do
        word=${COMP_WORDS[at]}
        ((at == COMP_CWORD)) && word=${line#"${line%%[![:space:]]*}"}
        if ((at)) && [[ $line && $line != [[:space:]]* ]]; then
            words[${#words[@]} - 1]+=$word
        else
            words+=("$word")
        fi
        line=${line#*"$word"}
    done
    # readline replaces only $2, the end of the word.
    local current=${words[${#words[@]} - 1]} known=0 quoted=
    if [[ $current == [\'\"]* ]]; then
        quoted=yes
    else
        known=$((${#current} - ${#2}))
    fi
    words=("${words[@]//[\'\"\\]/}")
    local found value about
    mapfile -t found < <("${1/#\~/$HOME}" __complete "${words[@]:1}" 2>/dev/null)
    COMPREPLY=()
    if [[ ${found[0]-} == :files ]]; then
        compopt -o default
        return
    fi
    for word in "${found[@]}"; do
        value=${word%%$'\t'*}
        about=${word#"$value"}
        about=${about#$'\t'}
        value=${value:known}
        [[ $quoted ]] || printf -v value %q "$value"
        # readline shows several values with their descriptions, and inserts what they have in
        # common. COMP_TYPE is 37 or 42 when it inserts one of them.
        if ((${#found[@]} > 1 && COMP_TYPE != 37 && COMP_TYPE != 42)) && [[ $about ]]; then
            value+="  ($about)"
        elif [[ $value == *= ]]; then
            compopt -o nospace
        fi
        COMPREPLY+=("$value")
    done
}
complete -o nosort -F _sbctl sbctl
)bash"_s;

const QString zshScript = uR"zsh(#compdef sbctl
# zsh completion for sbctl, printed by: sbctl completion zsh
_sbctl() {
    local -a found values
    local line value
    found=("${(@f)$("${words[1]/#\~/$HOME}" __complete "${(@Q)words[2,CURRENT-1]}" "${(Q)PREFIX}" 2>/dev/null)}")
    if [[ $found[1] == :files ]]; then
        compset -P '*='
        _files
        return
    fi
    for line in $found; do
        value=${line%%$'\t'*}
        value=${${value//\\/\\\\}//:/\\:}
        [[ $line == *$'\t'* ]] && value+=":${line#*$'\t'}"
        values+=("$value")
    done
    (($#values)) || return 1
    if [[ $found[1] == *=$'\t'* || $found[1] == *= ]]; then
        _describe -V value values -S ''
    else
        _describe -V value values
    fi
}
if [[ $funcstack[1] == _sbctl ]]; then
    _sbctl "$@"
else
    compdef _sbctl sbctl
fi
)zsh"_s;

const QString fishScript = uR"fish(# fish completion for sbctl, printed by: sbctl completion fish
function __sbctl_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l program (string replace -r '^~' "$HOME" -- $words[1])
    set -e words[1]
    set -l found ($program __complete $words "$current" 2>/dev/null)
    if test "$found[1]" = :files
        set -l option (string match -r '^[^/]*=' -- "$current")
        for path in (__fish_complete_path (string replace -- "$option" '' "$current"))
            echo -- "$option$path"
        end
        return
    end
    string join \n -- $found
end
complete -c sbctl -f -k -a '(__sbctl_complete)'
)fish"_s;

} // namespace

const std::vector<CompletionScript> &completionScripts()
{
    static const std::vector<CompletionScript> scripts{
        {.shell = u"bash"_s,
         .text = bashScript,
         .installation = u"The sbctl packages install this script. To install it manually, add the "
                         u"first example to ~/.bashrc."_s,
         .examples = {u"source <(sbctl completion bash)"_s}},
        {.shell = u"zsh"_s,
         .text = zshScript,
         .installation = u"The sbctl packages install this script. To install it manually, add the "
                         u"first example to ~/.zshrc, after “compinit”."_s,
         .examples = {u"source <(sbctl completion zsh)"_s}},
        {.shell = u"fish"_s,
         .text = fishScript,
         .installation = u"The sbctl packages install this script. To install it manually, run the "
                         u"first example once."_s,
         .examples = {u"sbctl completion fish > ~/.config/fish/completions/sbctl.fish"_s}}};
    return scripts;
}

} // namespace sb::cli
